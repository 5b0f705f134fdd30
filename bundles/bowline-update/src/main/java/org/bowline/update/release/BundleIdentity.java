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
 * The OSGi headers from the manifest of a verified jar.
 *
 * @param fragment whether the jar is a fragment, which attaches to another OSGi bundle and never becomes active
 */
public record BundleIdentity(
        String symbolicName,
        String version,
        boolean fragment,
        List<PackageClause> exports,
        List<PackageClause> imports) {
    /** Reads a jar's manifest. The symbolic name is empty if the jar is not an OSGi bundle. */
    public static BundleIdentity of(Path jar) throws IOException {
        try {
            return JarHeaders.read(jar)
                    .map(main -> of(main::getValue))
                    .orElse(new BundleIdentity("", "", false, List.of(), List.of()));
        } catch (IllegalArgumentException e) {
            throw new IOException("invalid jar manifest: " + e.getMessage(), e);
        }
    }

    /**
     * @param headers looks up a header by name; returns null if it is missing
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

    /** Returns whether this OSGi bundle exports a version of the package that satisfies the import. */
    public boolean satisfies(PackageClause required) {
        return exports.stream()
                .anyMatch(export -> export.name().equals(required.name())
                        && VersionRange.valueOf(required.version()).includes(Version.parseVersion(export.version())));
    }

    boolean matches(ReleaseManifest.BundleFile required) {
        return symbolicName.equals(required.symbolicName())
                && version.equals(Version.parseVersion(required.version()).toString());
    }
}
