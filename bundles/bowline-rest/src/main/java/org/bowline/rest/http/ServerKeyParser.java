package org.bowline.rest.http;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.rest.SiteCertificate;

/** Parses a certificate chain and its key from PEM, and rejects certificates that browsers would not accept. */
public final class ServerKeyParser {
    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([A-Z ]+)-----([^-]*)-----END \\1-----");
    private static final Map<String, String> SIGNATURES = Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA");
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final int MIN_RSA_BITS = 2048;

    // DER tags.
    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;
    private static final byte[] VERSION_0 = {0x02, 0x01, 0x00};

    private ServerKeyParser() {}

    /**
     * @throws RefusedException {@code CERTIFICATE_INVALID} or {@code CERTIFICATE_KEY_INVALID}; the detail never
     *     includes the key
     */
    public static ServerKey parse(String pem) throws RefusedException {
        if (pem.length() > SiteCertificate.MAX_PEM_LENGTH) {
            throw badCertificate("The PEM text is longer than " + SiteCertificate.MAX_PEM_LENGTH + " characters");
        }
        List<MatchResult> blocks = BLOCK.matcher(pem).results().toList();
        try {
            List<X509Certificate> chain = chain(blocks);
            ServerKey parsed = new ServerKey(key(pem, blocks, chain.get(0).getPublicKey()), chain);
            requireForServers(parsed);
            return parsed;
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new RefusedException(Refusal.CERTIFICATE_INVALID, "A certificate is damaged", e);
        }
    }

    private static List<X509Certificate> chain(List<MatchResult> blocks)
            throws GeneralSecurityException, RefusedException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<X509Certificate> chain = new ArrayList<>();
        for (MatchResult block : blocks) {
            if (block.group(1).equals("CERTIFICATE")) {
                X509Certificate next =
                        (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(der(block)));
                if (!chain.contains(next)) { // skip duplicates, as when cert.pem and fullchain.pem are combined
                    chain.add(next);
                }
            }
        }
        if (chain.isEmpty()) {
            throw badCertificate("The PEM text has no complete BEGIN CERTIFICATE block");
        }
        for (int at = 1; at < chain.size(); at++) {
            if (!chain.get(at - 1).getIssuerX500Principal().equals(chain.get(at).getSubjectX500Principal())) {
                throw badCertificate("Certificate " + (at + 1) + " is not the issuer of certificate " + at);
            }
        }
        return chain;
    }

    private static void requireForServers(ServerKey parsed) throws GeneralSecurityException, RefusedException {
        if (parsed.names().isEmpty()) {
            throw badCertificate("The certificate has no subject alternative name. Reissue it with this host's names");
        }
        List<String> purposes = parsed.certificate().getExtendedKeyUsage();
        boolean[] usage = parsed.certificate().getKeyUsage();
        if ((purposes != null && !purposes.contains(SERVER_AUTH)) || (usage != null && !usage[0])) {
            throw badCertificate(
                    "The certificate is not valid for a TLS server. Reissue it with serverAuth and digitalSignature");
        }
    }

    private static PrivateKey key(String pem, List<MatchResult> blocks, PublicKey certified) throws RefusedException {
        String signature = SIGNATURES.get(certified.getAlgorithm());
        if (signature == null
                || (certified instanceof RSAPublicKey rsa && rsa.getModulus().bitLength() < MIN_RSA_BITS)) {
            throw badCertificate("The certificate's key must be ECDSA, or RSA with at least " + MIN_RSA_BITS + " bits");
        }
        if (pem.contains("BEGIN ENCRYPTED") || pem.contains("4,ENCRYPTED")) {
            throw badKey("The private key is protected by a passphrase");
        }
        List<MatchResult> keys = blocks.stream()
                .filter(block -> block.group(1).endsWith("PRIVATE KEY"))
                .toList();
        if (keys.size() != 1) {
            throw badKey("Expected one complete BEGIN PRIVATE KEY block, but found " + keys.size());
        }
        try {
            byte[] der = der(keys.get(0));
            byte[] pkcs8 = keys.get(0).group(1).equals("PRIVATE KEY") ? der : pkcs8(der, certified);
            PrivateKey key =
                    KeyFactory.getInstance(certified.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            if (!isPair(key, certified, Signature.getInstance(signature))) {
                throw badKey("The private key does not belong to the first certificate");
            }
            return key;
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw badKey("The private key is damaged, uses an unsupported curve, or does not belong to the first"
                    + " certificate");
        }
    }

    private static boolean isPair(PrivateKey key, PublicKey certified, Signature signature)
            throws GeneralSecurityException {
        signature.initSign(key);
        byte[] signed = signature.sign();
        signature.initVerify(certified);
        return signature.verify(signed);
    }

    /**
     * Converts a key from OpenSSL's traditional format to PKCS #8, the only format that Java reads. The conversion
     * prefixes the key with the algorithm identifier of the matching public key.
     */
    private static byte[] pkcs8(byte[] traditional, PublicKey certified) {
        byte[] info = certified.getEncoded();
        int start = info[1] < 0 ? 2 + (info[1] & 0x7f) : 2;
        byte[] algorithm = Arrays.copyOfRange(info, start, start + 2 + info[start + 1]);
        return element(SEQUENCE, VERSION_0, algorithm, element(OCTET_STRING, traditional));
    }

    private static byte[] element(int tag, byte[]... parts) {
        int length = Stream.of(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xff) {
            out.write(0x82);
            out.write(length >> 8);
        } else if (length > 0x7f) {
            out.write(0x81);
        }
        out.write(length);
        Stream.of(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }

    private static byte[] der(MatchResult block) {
        return Base64.getMimeDecoder().decode(block.group(2));
    }

    private static RefusedException badCertificate(String detail) {
        return new RefusedException(Refusal.CERTIFICATE_INVALID, detail);
    }

    private static RefusedException badKey(String detail) {
        return new RefusedException(Refusal.CERTIFICATE_KEY_INVALID, detail);
    }
}
