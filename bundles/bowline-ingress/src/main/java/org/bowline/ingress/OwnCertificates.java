package org.bowline.ingress;

import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.RSAKeyParameters;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.crypto.util.PublicKeyFactory;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.base.release.Pem;

/** Checks a certificate that a user wants to install. */
final class OwnCertificates {
    static final RefusalType INVALID = RefusalType.of(
            "ingress-certificate-invalid",
            400,
            "The certificate cannot be used",
            "Pass the server's certificate, its chain and its unencrypted private key in PEM format.");

    private static final int MAX_SIZE = 64 << 10; // characters
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(5); // the issuer's clock may be ahead
    private static final int MIN_RSA_BITS = 2048;
    private static final List<ASN1Encodable> CURVES =
            List.of(SECObjectIdentifiers.secp256r1, SECObjectIdentifiers.secp384r1);
    private static final Pattern HOST = Pattern.compile("(\\*\\.)?[a-z0-9.-]{1,253}");

    private OwnCertificates() {}

    /**
     * @param pem the server's certificate before the others, and the key at any position
     * @throws RefusedException {@link #INVALID}. The message never quotes the input
     */
    static Certificate.WithKey parse(String pem, Instant now) throws IOException {
        List<X509CertificateHolder> chain = new ArrayList<>();
        List<PrivateKeyInfo> keys = new ArrayList<>();
        read(pem, chain, keys);
        require(!chain.isEmpty(), "The input has no certificate");
        require(keys.size() == 1, "The input must have one unencrypted private key, but has " + keys.size());
        X509CertificateHolder server = chain.get(0);
        require(matches(server, keys.get(0)), "The private key does not belong to the first certificate");
        require(
                isWidelySupported(server.getSubjectPublicKeyInfo()),
                "Traefik and browsers need RSA with at least 2048 bits, or ECDSA with the curve P-256 or P-384");
        List<String> hosts = hostsOf(server);
        require(!hosts.isEmpty(), "The certificate has no DNS name among its subject alternative names");
        require(String.join(",", hosts).length() <= Certificate.MAX_HOSTS, "The certificate has too many names");
        Instant notAfter = server.getNotAfter().toInstant();
        require(
                notAfter.isAfter(now),
                "The certificate expired at " + notAfter + ", and this host's time is "
                        + now.truncatedTo(ChronoUnit.SECONDS));
        Instant notBefore = server.getNotBefore().toInstant();
        require(
                notBefore.isBefore(now.plus(CLOCK_TOLERANCE)),
                "The certificate is not valid before " + notBefore + ", and this host's time is "
                        + now.truncatedTo(ChronoUnit.SECONDS));
        StringBuilder text = new StringBuilder();
        for (X509CertificateHolder certificate : chain) {
            text.append(Pem.text("CERTIFICATE", certificate.getEncoded()));
        }
        return new Certificate.WithKey(
                Certificate.of(hosts, "", notBefore, notAfter),
                text.toString(),
                Pem.text("PRIVATE KEY", keys.get(0).getEncoded()));
    }

    private static void read(String pem, List<X509CertificateHolder> chain, List<PrivateKeyInfo> keys)
            throws RefusedException {
        require(pem.length() <= MAX_SIZE, "The input is larger than 64 KiB");
        try (PEMParser parser = new PEMParser(new StringReader(pem))) {
            for (Object next = parser.readObject(); next != null; next = parser.readObject()) {
                if (next instanceof X509CertificateHolder certificate) {
                    chain.add(certificate);
                } else if (next instanceof PrivateKeyInfo key) {
                    keys.add(key);
                } else if (next instanceof PEMKeyPair pair) {
                    keys.add(pair.getPrivateKeyInfo());
                }
            }
        } catch (IOException | RuntimeException e) { // Bouncy Castle reports malformed input in many ways
            throw new RefusedException(INVALID, "The input is not valid PEM", e);
        }
    }

    private static boolean matches(X509CertificateHolder certificate, PrivateKeyInfo info) throws RefusedException {
        try {
            AsymmetricKeyParameter key = PrivateKeyFactory.createKey(info);
            AsymmetricKeyParameter certified = PublicKeyFactory.createKey(certificate.getSubjectPublicKeyInfo());
            if (key instanceof RSAKeyParameters rsa) {
                return certified instanceof RSAKeyParameters other
                        && other.getModulus().equals(rsa.getModulus());
            }
            if (key instanceof ECPrivateKeyParameters ec) {
                return certified instanceof ECPublicKeyParameters other
                        && other.getQ().equals(ec.getParameters().getG().multiply(ec.getD()));
            }
        } catch (IOException | RuntimeException e) {
            throw new RefusedException(INVALID, "The key or the certificate is damaged", e);
        }
        throw new RefusedException(INVALID, "Browsers need an RSA or ECDSA key");
    }

    private static boolean isWidelySupported(SubjectPublicKeyInfo key) throws IOException {
        if (PublicKeyFactory.createKey(key) instanceof RSAKeyParameters rsa) {
            return key.getAlgorithm().getAlgorithm().equals(PKCSObjectIdentifiers.rsaEncryption)
                    && rsa.getModulus().bitLength() >= MIN_RSA_BITS;
        }
        return CURVES.contains(key.getAlgorithm().getParameters());
    }

    private static List<String> hostsOf(X509CertificateHolder certificate) {
        return Stream.ofNullable(
                        GeneralNames.fromExtensions(certificate.getExtensions(), Extension.subjectAlternativeName))
                .flatMap(names -> Stream.of(names.getNames()))
                .filter(name -> name.getTagNo() == GeneralName.dNSName)
                .map(name -> name.getName().toString().toLowerCase(Locale.ROOT))
                .filter(name -> HOST.matcher(name).matches())
                .distinct()
                .sorted()
                .toList();
    }

    private static void require(boolean condition, String problem) throws RefusedException {
        if (!condition) {
            throw new RefusedException(INVALID, problem);
        }
    }
}
