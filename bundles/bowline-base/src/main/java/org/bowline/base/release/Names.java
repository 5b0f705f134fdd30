package org.bowline.base.release;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates the names, versions and paths in a release. Valid values never need escaping. */
public final class Names {
    private static final int MAX_PATH_LENGTH = 255;
    private static final int MAX_NAME_LENGTH = 64;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");
    private static final Pattern PATH = Pattern.compile("[A-Za-z0-9._+-]+(?:/[A-Za-z0-9._+-]+)*");
    private static final Pattern DOTS = Pattern.compile("(?:.*/)?\\.\\.?(?:/.*)?");
    private static final Pattern VERSION =
            Pattern.compile("(\\d{1,9})(?:\\.(\\d{1,9})(?:\\.(\\d{1,9})(\\.[A-Za-z0-9_-]+)?)?)?");
    private static final Pattern URL = Pattern.compile("mvn:([^/]+)/([^/]+)/([^/]+)(?:/([^/]+)(?:/([^/]+))?)?");

    private Names() {}

    /**
     * Validates and returns the name of a release, a feature or an OSGi bundle.
     *
     * @throws IllegalArgumentException if the name is not valid
     */
    public static String name(String label, String name) {
        if (name.length() > MAX_NAME_LENGTH || !NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    ("%s \"%s\" is not a valid name: use 1 to %d characters (A-Z a-z 0-9 . _ -), "
                                    + "starting with a letter or digit")
                            .formatted(label, name, MAX_NAME_LENGTH));
        }
        return name;
    }

    /**
     * Validates an OSGi version, and returns it in full major.minor.micro form.
     *
     * @throws IllegalArgumentException if the version is not valid
     */
    public static String version(String label, String version) {
        Matcher parts = VERSION.matcher(version);
        if (version.length() > MAX_NAME_LENGTH || !parts.matches()) {
            throw new IllegalArgumentException(
                    label + " \"" + version + "\" is not an OSGi version such as 1.2.3 or 1.2.3.rc1");
        }
        String qualifier = parts.group(4) == null ? "" : parts.group(4);
        return number(parts.group(1)) + "." + number(parts.group(2)) + "." + number(parts.group(3)) + qualifier;
    }

    private static int number(@Nullable String digits) {
        return digits == null ? 0 : Integer.parseInt(digits);
    }

    /**
     * Validates and returns a path within a release.
     *
     * @throws IllegalArgumentException if the path is not valid
     */
    public static String path(String path) {
        if (path.length() > MAX_PATH_LENGTH
                || !PATH.matcher(path).matches()
                || DOTS.matcher(path).matches()) {
            throw new IllegalArgumentException(
                    ("\"%s\" is not a valid release path: use up to %d characters (A-Z a-z 0-9 . _ + - /), "
                                    + "with no . or .. segments")
                            .formatted(path, MAX_PATH_LENGTH));
        }
        return path;
    }

    /**
     * Converts an artifact's {@code mvn:} URL to its path within a release.
     *
     * @param url {@code mvn:group/artifact/version[/type[/classifier]]}
     * @throws IllegalArgumentException if the URL does not have that form
     */
    public static String pathOf(String url) {
        Matcher parts = URL.matcher(url);
        if (url.length() > MAX_PATH_LENGTH || !parts.matches()) {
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
