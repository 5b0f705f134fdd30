package org.bowline.driver.kubernetes.pki;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.bc.BcX509ExtensionUtils;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bowline.base.release.Pem;
import org.bowline.driver.kubernetes.model.Subnet;
import org.jspecify.annotations.Nullable;

/**
 * A P-256 certificate authority. Its certificates are valid from 2000 to 9999, so they do not depend on any clock.
 *
 * @param certificate the DER-encoded, self-signed certificate
 * @param key the private key in PKCS #8 format
 */
public record CertificateAuthority(byte[] certificate, byte[] key) {
    private static final Date FROM = Date.from(Instant.parse("2000-01-01T00:00:00Z"));
    private static final Date UNTIL = Date.from(Instant.parse("9999-12-31T23:59:59Z"));
    private static final int SERIAL_BITS = 127;

    static CertificateAuthority create(String name) throws IOException {
        KeyPair keys = newKeyPair();
        X500Name subject = name(name, List.of());
        byte[] key = keys.getPrivate().getEncoded();
        return new CertificateAuthority(
                sign(authority(subject, subject, keys.getPublic().getEncoded()), key), key);
    }

    /**
     * Returns a certificate in PEM format with which a client that trusts this authority also accepts its successor.
     */
    String crossSign(CertificateAuthority successor) throws IOException {
        X509CertificateHolder own = new X509CertificateHolder(certificate);
        X509CertificateHolder next = new X509CertificateHolder(successor.certificate);
        X509v3CertificateBuilder builder = authority(
                        own.getSubject(),
                        next.getSubject(),
                        next.getSubjectPublicKeyInfo().getEncoded())
                .addExtension(Extension.authorityKeyIdentifier, false, keyIdentifier(own));
        return Pem.text("CERTIFICATE", sign(builder, key));
    }

    /** Names only the key. OpenSSL would not accept a cross-certificate if this also named the serial number. */
    private static AuthorityKeyIdentifier keyIdentifier(X509CertificateHolder authority) {
        return new BcX509ExtensionUtils().createAuthorityKeyIdentifier(authority.getSubjectPublicKeyInfo());
    }

    private static X509v3CertificateBuilder authority(X500Name issuer, X500Name subject, byte[] publicKey)
            throws IOException {
        return builder(issuer, subject, publicKey, UNTIL)
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.digitalSignature));
    }

    public static KeyPair newKeyPair() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("P-256 is not available in this JVM", e);
        }
    }

    /**
     * Issues a client certificate, and returns it in PEM format.
     *
     * @param publicKey a DER-encoded SubjectPublicKeyInfo
     * @param user the Kubernetes user
     * @param groups the Kubernetes groups
     * @param serverNames IPv4 addresses and DNS names; if there are any, the certificate is also valid for a server
     */
    public String issue(byte[] publicKey, String user, List<String> groups, List<String> serverNames)
            throws IOException {
        return issue(publicKey, user, groups, serverNames, UNTIL);
    }

    /** Issues a client certificate without groups. Only a user's certificate may depend on a clock. */
    public String issueUntil(byte[] publicKey, String user, @Nullable Instant expiry) throws IOException {
        return issue(publicKey, user, List.of(), List.of(), expiry == null ? UNTIL : Date.from(expiry));
    }

    private String issue(byte[] publicKey, String user, List<String> groups, List<String> serverNames, Date until)
            throws IOException {
        X509CertificateHolder own = new X509CertificateHolder(certificate);
        KeyPurposeId[] purposes = serverNames.isEmpty()
                ? new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth}
                : new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth, KeyPurposeId.id_kp_serverAuth};
        X509v3CertificateBuilder builder = builder(own.getSubject(), name(user, groups), publicKey, until)
                .addExtension(Extension.authorityKeyIdentifier, false, keyIdentifier(own))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
        if (!serverNames.isEmpty()) {
            GeneralName[] names = serverNames.stream()
                    .map(name ->
                            new GeneralName(Subnet.isAddress(name) ? GeneralName.iPAddress : GeneralName.dNSName, name))
                    .toArray(GeneralName[]::new);
            builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
        }
        return Pem.text("CERTIFICATE", sign(builder, key));
    }

    /** Returns this authority's certificate in PEM format. */
    public String pem() {
        return Pem.text("CERTIFICATE", certificate);
    }

    private static X500Name name(String user, List<String> groups) {
        X500NameBuilder name = new X500NameBuilder();
        groups.forEach(group -> name.addRDN(BCStyle.O, group));
        return name.addRDN(BCStyle.CN, new DERUTF8String(user)).build();
    }

    private static X509v3CertificateBuilder builder(X500Name issuer, X500Name subject, byte[] publicKey, Date until)
            throws IOException {
        SubjectPublicKeyInfo key = SubjectPublicKeyInfo.getInstance(publicKey);
        return new X509v3CertificateBuilder(
                        issuer, new BigInteger(SERIAL_BITS, new SecureRandom()), FROM, until, subject, key)
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new BcX509ExtensionUtils().createSubjectKeyIdentifier(key));
    }

    private static byte[] sign(X509v3CertificateBuilder builder, byte[] key) throws IOException {
        try {
            PrivateKey signer = KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key));
            return builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(signer))
                    .getEncoded();
        } catch (GeneralSecurityException | OperatorCreationException e) {
            throw new IOException("cannot sign a certificate", e);
        }
    }
}
