package org.bowline.update.release;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.bowline.base.release.JarHeaders;
import org.bowline.base.release.PackageClause;
import org.bowline.base.release.ReleaseManifest;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Constants;
import org.osgi.framework.Version;
import org.osgi.framework.VersionRange;

/**
 * What the manifest of a verified jar says about its OSGi bundle.
 *
 * @param fragment whether it only adds to another bundle, and never becomes active
 */
public record BundleIdentity(
        String symbolicName,
        String version,
        boolean fragment,
        List<PackageClause> exports,
        List<PackageClause> imports) {
    /** Reads a jar's manifest; what is no OSGi bundle has an empty name. */
    public static BundleIdentity of(Path jar) throws IOException {
        try {
            return JarHeaders.read(jar)
                    .map(main -> of(main::getValue))
                    .orElse(new BundleIdentity("", "", false, List.of(), List.of()));
        } catch (IllegalArgumentException e) {
            throw new IOException("a jar that cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * @param headers returns null for a missing header
     * @throws IllegalArgumentException if a version is malformed
     */
    public static BundleIdentity of(Function<String, @Nullable String> headers) {
        List<PackageClause> exports = PackageClause.parse(headers.apply(Constants.EXPORT_PACKAGE));
        List<PackageClause> imports = PackageClause.parse(headers.apply(Constants.IMPORT_PACKAGE));
        exports.forEach(clause -> Version.parseVersion(clause.version()));
        imports.forEach(clause -> VersionRange.valueOf(clause.version()));
        String name = headers.apply(Constants.BUNDLE_SYMBOLICNAME);
        String version = headers.apply(Constants.BUNDLE_VERSION);
        return new BundleIdentity(
                name == null ? "" : name.replaceFirst(";.*", "").strip(),
                version == null
                        ? "0.0.0"
                        : Version.parseVersion(version.strip()).toString(),
                headers.apply(Constants.FRAGMENT_HOST) != null,
                exports,
                imports);
    }

    /** Whether it exports that package in a version that the import accepts. */
    public boolean satisfies(PackageClause wanted) {
        return exports.stream()
                .anyMatch(export -> export.name().equals(wanted.name())
                        && VersionRange.valueOf(wanted.version()).includes(Version.parseVersion(export.version())));
    }

    boolean is(ReleaseManifest.BundleFile wanted) {
        return symbolicName.equals(wanted.symbolicName())
                && version.equals(Version.parseVersion(wanted.version()).toString());
    }
}
