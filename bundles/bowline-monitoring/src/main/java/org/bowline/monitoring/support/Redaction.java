package org.bowline.monitoring.support;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Masks anything that looks like a secret. The setup code is logged on purpose; the other patterns catch secrets that
 * are logged by mistake or by plug-ins. No pattern matches a quotation mark, so JSON stays valid.
 */
final class Redaction {
    static final String HIDDEN = "(hidden)";

    private static final String VALUE = "[^\\s\"\\\\]+";
    private static final String KEY = "(?i:password|passphrase|secret|token|otp)[A-Za-z]{0,20}";

    /** The first capturing group of each pattern is preserved. */
    private static final List<Pattern> SECRETS = Stream.of(
                    "(setup code )[a-z0-9]{4}(?:-[a-z0-9]{4}){3}",
                    "()\\bbowline_[\\w-]{43}", // an API token
                    "()\\beyJ[\\w+/=.-]{20,}", // JSON in base64, as in a pairing token
                    "()\\$argon2" + VALUE,
                    "(-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----)[^\"\\n]*[^\"\\n\\\\]",
                    "(\\bBearer )" + VALUE,
                    "(://)[^\\s\"/@]{1,300}(?=@)",
                    "(https?://[^\\s\"/]{1,300}/)" + VALUE, // a webhook's path often contains its secret
                    "(" + KEY + "=)" + VALUE,
                    "(" + KEY + "\" ?: ?\")[^\"\\\\]+")
            .map(Pattern::compile)
            .toList();

    private Redaction() {}

    static String apply(String text) {
        String hidden = text;
        for (Pattern secret : SECRETS) {
            hidden = secret.matcher(hidden).replaceAll("$1" + HIDDEN);
        }
        return hidden;
    }
}
