package org.bowline.base.net;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the passwords of the URLs in a text: before the host, and in the parameter {@code password} or {@code pwd}.
 *
 * <p>This is a heuristic rather than a parser, because a URL can be part of a longer text, and people rarely
 * percent-encode a password as RFC 3986 requires. Thread-safe, and linear in the length of the text.
 */
public final class UrlPasswords {
    /** Such as <code>$(NAME)</code> or <code>${name}</code>, also if it is escaped with another dollar sign. */
    private static final String REFERENCE = "\\$++[({][\\w.:-]++[)}]";

    private static final String PORT_AND_DELIMITER = "(?:\\d++|" + REFERENCE + ")[/?#;,\"']";

    /**
     * A password can contain any character, unless it then looks like a port. The {@code @} is optional so that a long
     * text without one is read once, rather than once for each of its URLs.
     */
    private static final Pattern BEFORE_HOST =
            Pattern.compile("://[^/?#:\\[\\s]*+:(?!" + PORT_AND_DELIMITER + ")(?<password>[^@\\s]++)(?<at>@)?");

    /** The form that JDBC drivers use. */
    private static final Pattern PARAMETER =
            Pattern.compile("(?i)[?&;,](?:password|pwd)=[\"']?+(?!" + REFERENCE + ")(?<password>[^&;\"'\\s]++)");

    /** Also matches {@code ://db:1433;user=a@b}, where 1433 is probably a port but could start a password. */
    private static final Pattern AMBIGUOUS = Pattern.compile("://[^/\\s:@]*+:[^/\\s@]++@");

    private UrlPasswords() {}

    /** Returns the passwords as they are written, without the ambiguous ones. Use it to refuse a text. */
    public static List<String> find(String text) {
        return Stream.concat(
                        BEFORE_HOST.matcher(text).results().filter(url -> url.group("at") != null),
                        PARAMETER.matcher(text).results())
                .map(url -> url.group("password"))
                .toList();
    }

    /** Returns whether {@link #find} finds a password, or the text has an ambiguous one. Use it to mask a text. */
    public static boolean mayBeIn(String text) {
        return !find(text).isEmpty() || AMBIGUOUS.matcher(text).find();
    }
}
