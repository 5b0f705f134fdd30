package org.bowline.update.release;

import java.io.IOException;
import java.nio.file.Path;
import java.util.jar.Attributes;
import org.bowline.base.release.JarHeaders;
import org.bowline.base.release.ReleaseManifest;
import org.osgi.framework.Constants;
import org.osgi.framework.Version;

/**
 * What the manifest of a verified jar says about its OSGi bundle.
 *
 * @param fragment whether it only adds to another bundle, and never becomes active
 */
public record BundleIdentity(String symbolicName, String version, boolean fragment) {
    /** Reads a jar's manifest; what is no OSGi bundle has an empty name. */
    public static BundleIdentity of(Path jar) throws IOException {
        try {
            return JarHeaders.read(jar).map(BundleIdentity::of).orElse(new BundleIdentity("", "", false));
        } catch (IllegalArgumentException e) {
            throw new IOException("a jar that cannot be read: " + e.getMessage(), e);
        }
    }

    private static BundleIdentity of(Attributes main) {
        String name = main.getValue(Constants.BUNDLE_SYMBOLICNAME);
        String version = main.getValue(Constants.BUNDLE_VERSION);
        return new BundleIdentity(
                name == null ? "" : name.replaceFirst(";.*", "").strip(),
                version == null
                        ? "0.0.0"
                        : Version.parseVersion(version.strip()).toString(),
                main.getValue(Constants.FRAGMENT_HOST) != null);
    }

    boolean is(ReleaseManifest.BundleFile wanted) {
        return symbolicName.equals(wanted.symbolicName())
                && version.equals(Version.parseVersion(wanted.version()).toString());
    }
}
