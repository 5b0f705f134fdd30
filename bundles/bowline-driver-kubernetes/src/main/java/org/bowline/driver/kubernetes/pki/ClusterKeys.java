package org.bowline.driver.kubernetes.pki;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bowline.api.cluster.Assignment.Peer;

/**
 * The secrets of a cluster. They are created once, and are stored only on control-plane nodes.
 *
 * @param serviceAccountKey the PKCS #8 key that signs service account tokens
 * @param encryptionKey the 32 bytes with which Secrets are encrypted in etcd
 */
public record ClusterKeys(
        CertificateAuthority ca,
        CertificateAuthority etcdCa,
        CertificateAuthority frontProxyCa,
        CertificateAuthority kubeletCa,
        byte[] serviceAccountKey,
        byte[] serviceAccountPublicKey,
        byte[] encryptionKey) {
    /** The prefix of the group that names a node's host; see {@code authorization.yaml}. */
    public static final String HOST_GROUP = "bowline:host:";

    /** The certificates that every node needs, in PEM format. */
    public record NodeCertificates(String ca, String kubelet, String kubeletServer, String proxy) {}

    static ClusterKeys create() throws IOException {
        KeyPair serviceAccounts = CertificateAuthority.newKeyPair();
        byte[] encryptionKey = new byte[32];
        new SecureRandom().nextBytes(encryptionKey);
        return new ClusterKeys(
                CertificateAuthority.create("kubernetes"),
                CertificateAuthority.create("etcd-ca"),
                CertificateAuthority.create("front-proxy-ca"),
                CertificateAuthority.create("kubelet-ca"),
                serviceAccounts.getPrivate().getEncoded(),
                serviceAccounts.getPublic().getEncoded(),
                encryptionKey);
    }

    /** Returns 32 bytes that depend on the purpose, and reveal nothing about these keys. */
    public byte[] derive(String purpose) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(encryptionKey, "HmacSHA256"));
            return mac.doFinal(purpose.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HMAC-SHA256 is not available in this JVM", e);
        }
    }

    /**
     * Issues a node's certificates. Hosts report their own addresses, so the server certificate comes from a separate
     * authority, which only API servers trust. Otherwise, a worker could get a certificate to pose as an API server.
     */
    public NodeCertificates issue(Peer node, byte[] publicKey) throws IOException {
        String host = HOST_GROUP + node.host();
        return new NodeCertificates(
                ca.pem(),
                ca.issue(publicKey, "system:node:" + node.name(), List.of("system:nodes", host), List.of()),
                kubeletCa.issue(publicKey, node.name(), List.of(), List.of(node.address())),
                ca.issue(publicKey, "system:kube-proxy", List.of(host), List.of()));
    }
}
