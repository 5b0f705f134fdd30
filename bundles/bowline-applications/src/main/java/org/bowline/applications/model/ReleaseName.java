package org.bowline.applications.model;

import java.util.regex.Pattern;

/** Identifies a Helm release. Both parts are safe to use in API paths and as arguments. */
public record ReleaseName(String namespace, String name) {
    private static final Pattern NAMESPACE = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9.-]{0,51}[a-z0-9])?"); // Helm's limit is 53

    public ReleaseName {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "The name must consist of up to 53 lower-case letters, digits, hyphens and dots");
        }
        if (!NAMESPACE.matcher(namespace).matches()) {
            throw new IllegalArgumentException(
                    "The namespace must consist of up to 63 lower-case letters, digits and hyphens");
        }
    }

    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    /** Returns {@code NAME@NAMESPACE}. */
    @Override
    public String toString() {
        return name + "@" + namespace;
    }
}
