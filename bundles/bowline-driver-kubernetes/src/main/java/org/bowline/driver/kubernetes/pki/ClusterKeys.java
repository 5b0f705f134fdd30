package org.bowline.driver.kubernetes.pki;

import java.io.IOException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.NodeRole;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.Subnet;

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
        byte[] serviceAccountKey,
        byte[] serviceAccountPublicKey,
        byte[] encryptionKey) {
    /** The prefix of the group that names a node's host; see {@code authorization.yaml}. */
    static final String HOST_GROUP = "bowline:host:";

    /** The certificates that every node needs, in PEM format. */
    public record NodeCertificates(String ca, String kubelet, String proxy) {}

    static ClusterKeys create() throws IOException {
        KeyPair serviceAccounts = CertificateAuthority.newKeyPair();
        byte[] encryptionKey = new byte[32];
        new SecureRandom().nextBytes(encryptionKey);
        return new ClusterKeys(
                CertificateAuthority.create("kubernetes"),
                CertificateAuthority.create("etcd-ca"),
                CertificateAuthority.create("front-proxy-ca"),
                serviceAccounts.getPrivate().getEncoded(),
                serviceAccounts.getPublic().getEncoded(),
                encryptionKey);
    }

    /**
     * Issues a node's certificates.
     *
     * @throws IOException if a worker's address would let it pose as an API server; hosts report their own addresses
     */
    public NodeCertificates issue(NodeSpec spec, Peer node, byte[] publicKey) throws IOException {
        String address = node.address();
        boolean servesApi = address.startsWith("127.")
                || spec.config().services().contains(address)
                || spec.config().virtualIp().equals(Optional.of(address))
                || spec.controlPlane().stream()
                        .anyMatch(other -> other.address().equals(address));
        if (!Subnet.isAddress(address) || node.role() == NodeRole.WORKER && servesApi) {
            throw new IOException(node.name() + " cannot use the address " + address);
        }
        String host = HOST_GROUP + node.host();
        return new NodeCertificates(
                ca.pem(),
                ca.issue(publicKey, "system:node:" + node.name(), List.of("system:nodes", host), List.of(address)),
                ca.issue(publicKey, "system:kube-proxy", List.of(host), List.of()));
    }
}
