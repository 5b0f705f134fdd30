package org.bowline.update.release;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.bowline.base.release.ReleaseManifest;
import org.osgi.framework.Constants;
import org.osgi.framework.Version;

/**
 * What the manifest of a verified jar says about its OSGi bundle.
 *
 * @param fragment whether it only adds to another bundle, and never becomes active
 */
public record BundleIdentity(String symbolicName, String version, boolean fragment) {
    private static final int LONGEST = 1 << 20; // bytes of a MANIFEST.MF

    /** Reads a jar's manifest; what is no OSGi bundle has an empty name. */
    public static BundleIdentity of(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            ZipEntry entry = zip.getEntry(JarFile.MANIFEST_NAME);
            if (entry == null) {
                return new BundleIdentity("", "", false);
            }
            try (InputStream in = zip.getInputStream(entry)) {
                byte[] bytes = in.readNBytes(LONGEST);
                return of(new Manifest(new java.io.ByteArrayInputStream(bytes)));
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("a jar that cannot be read: " + e.getMessage(), e);
        }
    }

    private static BundleIdentity of(Manifest manifest) {
        Attributes main = manifest.getMainAttributes();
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
