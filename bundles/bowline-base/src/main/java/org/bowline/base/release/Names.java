package org.bowline.base.release;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What names, versions and paths in a release may look like; nothing in them needs escaping. */
public final class Names {
    private static final int LONGEST_PATH = 255;
    private static final int LONGEST_NAME = 64;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");
    private static final Pattern PATH = Pattern.compile("[A-Za-z0-9._+-]+(?:/[A-Za-z0-9._+-]+)*");
    private static final Pattern DOTS = Pattern.compile("(?:.*/)?\\.\\.?(?:/.*)?");
    private static final Pattern VERSION =
            Pattern.compile("(\\d{1,9})(?:\\.(\\d{1,9})(?:\\.(\\d{1,9})(\\.[A-Za-z0-9_-]+)?)?)?");
    private static final Pattern URL = Pattern.compile("mvn:([^/]+)/([^/]+)/([^/]+)(?:/([^/]+)(?:/([^/]+))?)?");

    private Names() {}

    /**
     * A name of a release, a feature or a bundle.
     *
     * @throws IllegalArgumentException if it is none
     */
    public static String name(String what, String name) {
        if (name.length() > LONGEST_NAME || !NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "%s \"%s\" is not a valid name: use 1 to %d of A-Z a-z 0-9 . _ -, starting with a letter or digit"
                            .formatted(what, name, LONGEST_NAME));
        }
        return name;
    }

    /**
     * An OSGi version with all its three numbers.
     *
     * @throws IllegalArgumentException if it is none
     */
    public static String version(String what, String version) {
        Matcher parts = VERSION.matcher(version);
        if (version.length() > LONGEST_NAME || !parts.matches()) {
            throw new IllegalArgumentException(
                    what + " \"" + version + "\" is not an OSGi version such as 1.2.3 or 1.2.3.rc1");
        }
        String qualifier = parts.group(4) == null ? "" : parts.group(4);
        return number(parts.group(1)) + "." + number(parts.group(2)) + "." + number(parts.group(3)) + qualifier;
    }

    private static int number(@Nullable String digits) {
        return digits == null ? 0 : Integer.parseInt(digits);
    }

    /**
     * A path in a release.
     *
     * @throws IllegalArgumentException if it is none
     */
    public static String path(String path) {
        if (path.length() > LONGEST_PATH
                || !PATH.matcher(path).matches()
                || DOTS.matcher(path).matches()) {
            throw new IllegalArgumentException(
                    "\"%s\" is not a valid release path: use up to %d of A-Z a-z 0-9 . _ + - / and no . or .. segments"
                            .formatted(path, LONGEST_PATH));
        }
        return path;
    }

    /**
     * Where the artifact of an {@code mvn:} URL is in a release.
     *
     * @param url {@code mvn:group/artifact/version[/type[/classifier]]}
     * @throws IllegalArgumentException if it is another kind of URL
     */
    public static String pathOf(String url) {
        Matcher parts = URL.matcher(url);
        if (url.length() > LONGEST_PATH || !parts.matches()) {
            throw new IllegalArgumentException("not a valid mvn: artifact URL: " + url);
        }
        return path("%s%s/%s/%s/%3$s-%4$s%s.%s"
                .formatted(
                        ReleaseManifest.REPOSITORY,
                        parts.group(1).replace('.', '/'),
                        parts.group(2),
                        parts.group(3),
                        parts.group(5) == null ? "" : "-" + parts.group(5),
                        parts.group(4) == null ? "jar" : parts.group(4)));
    }
}
