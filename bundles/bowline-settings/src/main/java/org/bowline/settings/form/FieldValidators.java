package org.bowline.settings.form;

import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.api.identity.IpLiteral;

/**
 * Validates names, keys and certificates that users enter. The values are written to system files, so characters with a
 * special meaning in those files are rejected.
 */
public final class FieldValidators {
    private static final String LABEL = "[A-Za-z0-9_]([A-Za-z0-9_-]{0,61}[A-Za-z0-9_])?";
    private static final Pattern NAME = Pattern.compile(LABEL + "(\\." + LABEL + ")*");
    private static final Pattern EXCEPTION = Pattern.compile("[A-Za-z0-9*._:/-]{1,253}");
    private static final Pattern USER = Pattern.compile("[a-z_][a-z0-9_-]{0,31}");
    private static final Pattern BAD_PART = Pattern.compile("//|/\\.{1,2}(/|\\z)");
    private static final Pattern SSH_KEY = Pattern.compile("([a-z0-9@.-]{1,64}) ([A-Za-z0-9+/]{16,}={0,2})( [ -~]*)?");
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\\s]+-----END CERTIFICATE-----");

    private FieldValidators() {}

    static boolean isAddress(String text) {
        return IpLiteral.parse(text).isPresent();
    }

    /** Accepts a syntactically valid DNS name. */
    static boolean isName(String text) {
        return text.length() <= 253 && NAME.matcher(text).matches();
    }

    static boolean isHost(String text) {
        return isAddress(text) || isName(text);
    }

    /** Accepts a host, a domain, a network, or a wildcard pattern. */
    static boolean isException(String text) {
        return EXCEPTION.matcher(text).matches();
    }

    static boolean isUser(String text) {
        return USER.matcher(text).matches();
    }

    /** Accepts {@code user} or {@code user:group}, as names or numeric ids. */
    static boolean isOwner(String text) {
        return text.matches("\\w[\\w.-]{0,31}(:\\w[\\w.-]{0,31})?");
    }

    /**
     * Accepts an absolute path other than {@code /}, without empty, {@code .} or {@code ..} components. A trailing
     * slash is allowed.
     */
    public static boolean isAbsolutePath(String text) {
        return text.length() > 1
                && text.startsWith("/")
                && !BAD_PART.matcher(text).find();
    }

    /** Accepts only a scheme, host and port, so that the URL cannot contain a password. */
    static boolean isProxy(String text) {
        try {
            URI uri = new URI(text);
            return List.of("http", "https").contains(String.valueOf(uri.getScheme()))
                    && uri.getHost() != null
                    && uri.getUserInfo() == null
                    && List.of("", "/").contains(uri.getRawPath())
                    && uri.getRawQuery() == null
                    && uri.getRawFragment() == null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /** Accepts a public key in {@code authorized_keys} format, without leading options. */
    static boolean isSshKey(String text) {
        Matcher key = SSH_KEY.matcher(text);
        if (!key.matches()) {
            return false;
        }
        try {
            byte[] type = key.group(1).getBytes(StandardCharsets.US_ASCII);
            ByteBuffer blob = ByteBuffer.wrap(Base64.getDecoder().decode(key.group(2)));
            return blob.getInt() == type.length
                    && blob.remaining() > type.length
                    && blob.slice(blob.position(), type.length).equals(ByteBuffer.wrap(type));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Accepts PEM text that contains one or more certificates and nothing else. */
    static boolean isCertificates(String pem) {
        try {
            String rest = CERTIFICATE.matcher(pem).replaceAll("");
            return rest.isBlank() && !certificates(pem).isEmpty();
        } catch (CertificateException e) {
            return false;
        }
    }

    /** Parses the certificates in PEM text, preserving their order. */
    public static List<X509Certificate> certificates(String pem) throws CertificateException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<X509Certificate> certificates = new ArrayList<>();
        for (Matcher matcher = CERTIFICATE.matcher(pem); matcher.find(); ) {
            byte[] bytes = matcher.group().getBytes(StandardCharsets.US_ASCII);
            certificates.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(bytes)));
        }
        return certificates;
    }
}
