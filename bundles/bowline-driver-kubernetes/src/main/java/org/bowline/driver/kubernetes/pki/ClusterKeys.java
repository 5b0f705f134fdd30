package org.bowline.driver.kubernetes.pki;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * One set of a cluster's secrets in its {@link KeyRing}. They are stored only on control-plane nodes.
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

    static ClusterKeys create() throws IOException {
        KeyPair serviceAccounts = CertificateAuthority.newKeyPair();
        byte[] encryptionKey = new byte[32];
        new SecureRandom().nextBytes(encryptionKey);
        String suffix = "-" + idOf(encryptionKey); // clients confuse authorities that have the same name
        return new ClusterKeys(
                CertificateAuthority.create("kubernetes" + suffix),
                CertificateAuthority.create("etcd-ca" + suffix),
                CertificateAuthority.create("front-proxy-ca" + suffix),
                CertificateAuthority.create("kubelet-ca" + suffix),
                serviceAccounts.getPrivate().getEncoded(),
                serviceAccounts.getPublic().getEncoded(),
                encryptionKey);
    }

    /** Returns 16 hex digits that identify this set. They are not secret. */
    public String id() {
        return idOf(encryptionKey);
    }

    static String idOf(byte[] encryptionKey) {
        return HexFormat.of().formatHex(derive(encryptionKey, "id"), 0, 8);
    }

    static byte[] derive(byte[] encryptionKey, String purpose) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(encryptionKey, "HmacSHA256"));
            return mac.doFinal(purpose.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HMAC-SHA256 is not available in this JVM", e);
        }
    }
}
