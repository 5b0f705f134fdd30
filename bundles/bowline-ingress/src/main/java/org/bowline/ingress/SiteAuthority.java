package org.bowline.ingress;

import java.io.IOException;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.bc.BcX509ExtensionUtils;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.Signer;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.ECKeyPairGenerator;
import org.bouncycastle.crypto.params.ECKeyGenerationParameters;
import org.bouncycastle.crypto.params.ECNamedDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.crypto.util.PrivateKeyInfoFactory;
import org.bouncycastle.crypto.util.SubjectPublicKeyInfoFactory;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.bc.BcContentSignerBuilder;
import org.bowline.base.hash.Sha256;
import org.bowline.base.release.Pem;
import org.bowline.driver.kubernetes.api.KubernetesAccess;

/**
 * The site's certificate authority, which can sign only server certificates for one domain (RFC 5280, section
 * 4.2.1.10). It has no state: its key is derived from the cluster's keys, and its signatures are deterministic (RFC
 * 6979), so all control-plane nodes have the same certificate, also after a restore. Immutable.
 */
final class SiteAuthority {
    /** The most that browsers accept from a public authority. */
    private static final Duration VALIDITY = Duration.ofDays(397);

    private static final Duration BACKDATING = Duration.ofDays(7); // the browser's clock may be behind
    private static final Duration RENEWAL = Duration.ofDays(120); // before the end; a site may be off for months

    /** An earlier time comes from a clock that was reset. Its certificates would have expired for every browser. */
    private static final Instant EARLIEST_TIME = Instant.parse("2026-01-01T00:00:00Z");

    private static final ECNamedDomainParameters CURVE = ECNamedDomainParameters.lookup(SECObjectIdentifiers.secp256r1);
    private static final int SERIAL_BITS = 127;
    private static final int MAX_PREDECESSORS = 3;

    private final ECPrivateKeyParameters key;
    private final X509CertificateHolder certificate;
    private final byte[] encoded;
    private final String crossCertificates;

    /**
     * @param secrets 32 random bytes for this authority, and then for each of its predecessors. Each authority signs
     *     its successor, so that a key rotation does not lock out the browsers that have not imported the new one yet
     */
    SiteAuthority(String domain, List<byte[]> secrets) throws IOException {
        BigInteger scalar = new BigInteger(1, secrets.get(0))
                .mod(CURVE.getN().subtract(BigInteger.ONE))
                .add(BigInteger.ONE);
        key = new ECPrivateKeyParameters(scalar, CURVE);
        SubjectPublicKeyInfo publicKey = SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(
                new ECPublicKeyParameters(CURVE.getG().multiply(scalar), CURVE));
        // Browsers confuse authorities that have the same name or serial number, such as those of two sites.
        String id = Sha256.hex(publicKey.getEncoded());
        X500Name name = new X500Name("CN=Bowline site CA " + id.substring(0, 8));
        GeneralSubtree[] permitted = {new GeneralSubtree(new GeneralName(GeneralName.dNSName, domain))};
        GeneralSubtree[] allAddresses = { // an address and a mask of zeros, for IPv4 and for IPv6
            new GeneralSubtree(new GeneralName(GeneralName.iPAddress, new DEROctetString(new byte[8]))),
            new GeneralSubtree(new GeneralName(GeneralName.iPAddress, new DEROctetString(new byte[32])))
        };
        certificate = sign(new X509v3CertificateBuilder(
                        name,
                        new BigInteger(id.substring(0, 30), 16),
                        Date.from(Instant.parse("2000-01-01T00:00:00Z")),
                        Date.from(Instant.parse("9999-12-31T23:59:59Z")),
                        name,
                        publicKey)
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(MAX_PREDECESSORS))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth))
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new BcX509ExtensionUtils().createSubjectKeyIdentifier(publicKey))
                .addExtension(Extension.nameConstraints, true, new NameConstraints(permitted, allAddresses)));
        encoded = certificate.getEncoded();
        List<byte[]> earlier = secrets.stream().skip(1).limit(MAX_PREDECESSORS).toList();
        crossCertificates = earlier.isEmpty() ? "" : new SiteAuthority(domain, earlier).crossSign(certificate);
    }

    /** Returns the chain from a successor to this authority's oldest predecessor, in PEM format. */
    private String crossSign(X509CertificateHolder successor) throws IOException {
        X509v3CertificateBuilder builder = new X509v3CertificateBuilder(
                certificate.getSubject(),
                successor.getSerialNumber(),
                successor.getNotBefore(),
                successor.getNotAfter(),
                successor.getSubject(),
                successor.getSubjectPublicKeyInfo());
        for (ASN1ObjectIdentifier extension : successor.getExtensions().getExtensionOIDs()) {
            builder.addExtension(successor.getExtension(extension));
        }
        // The root's constraints apply to the whole chain. Some clients, such as Java 17, fail if they are repeated.
        builder.removeExtension(Extension.nameConstraints);
        builder.addExtension(Extension.authorityKeyIdentifier, false, keyIdentifier());
        return Pem.text("CERTIFICATE", sign(builder).getEncoded()) + crossCertificates;
    }

    private AuthorityKeyIdentifier keyIdentifier() {
        return new BcX509ExtensionUtils().createAuthorityKeyIdentifier(certificate.getSubjectPublicKeyInfo());
    }

    /** Returns the authority of the cluster. Refused unless this host is a control-plane node. */
    static SiteAuthority of(KubernetesAccess kubernetes, String domain) throws IOException {
        return new SiteAuthority(domain, kubernetes.deriveSecrets("site CA for " + domain));
    }

    String pem() {
        return Pem.text("CERTIFICATE", encoded);
    }

    /** Returns the SHA-256 hash of the certificate in hex, as browsers show it. */
    String fingerprint() {
        return Sha256.hex(encoded);
    }

    /** Returns whether this authority has issued a certificate, and need not renew it yet. */
    boolean isCurrent(Certificate issued, Instant now) {
        return issued.issuer().equals(fingerprint())
                && (!now.isBefore(issued.notBefore()) || now.isBefore(EARLIEST_TIME))
                && now.plus(RENEWAL).isBefore(issued.notAfter());
    }

    /** Issues a certificate with a new key. */
    Certificate.WithKey issue(String host, Instant now) throws IOException {
        SecureRandom random = new SecureRandom();
        ECKeyPairGenerator generator = new ECKeyPairGenerator();
        generator.init(new ECKeyGenerationParameters(CURVE, random));
        AsymmetricCipherKeyPair pair = generator.generateKeyPair();
        Instant from = now.minus(BACKDATING).truncatedTo(ChronoUnit.SECONDS);
        Instant until = from.plus(VALIDITY);
        X509CertificateHolder server = sign(new X509v3CertificateBuilder(
                        certificate.getSubject(),
                        new BigInteger(SERIAL_BITS, random),
                        Date.from(from),
                        Date.from(until),
                        new X500Name("O=Bowline"),
                        SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(pair.getPublic()))
                .addExtension(Extension.authorityKeyIdentifier, false, keyIdentifier())
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth))
                .addExtension(
                        Extension.subjectAlternativeName,
                        false,
                        new GeneralNames(new GeneralName(GeneralName.dNSName, host))));
        return new Certificate.WithKey(
                Certificate.of(List.of(host), fingerprint(), from, until),
                Pem.text("CERTIFICATE", server.getEncoded()) + crossCertificates,
                Pem.text(
                        "PRIVATE KEY",
                        PrivateKeyInfoFactory.createPrivateKeyInfo(pair.getPrivate())
                                .getEncoded()));
    }

    private X509CertificateHolder sign(X509v3CertificateBuilder builder) throws IOException {
        AlgorithmIdentifier signature = new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
        BcContentSignerBuilder signer =
                new BcContentSignerBuilder(signature, new AlgorithmIdentifier(NISTObjectIdentifiers.id_sha256)) {
                    @Override
                    protected Signer createSigner(AlgorithmIdentifier algorithm, AlgorithmIdentifier digest) {
                        return new DSADigestSigner(
                                new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest())), new SHA256Digest());
                    }
                };
        try {
            return builder.build(signer.build(key));
        } catch (OperatorCreationException e) {
            throw new IOException("cannot sign a certificate", e);
        }
    }
}
