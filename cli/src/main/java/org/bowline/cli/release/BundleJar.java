package org.bowline.cli.release;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.Attributes;
import org.bowline.base.release.JarHeaders;
import org.bowline.base.release.Names;
import org.bowline.base.release.PackageClause;
import org.bowline.cli.CliException;
import org.jspecify.annotations.Nullable;

/**
 * An OSGi bundle to include in a release.
 *
 * @param file the jar
 * @param needs the agent's features whose packages the bundle imports
 */
record BundleJar(Path file, String symbolicName, String version, List<String> needs) {
    /**
     * The Maven group id for all OSGi bundles. A pom in the jar is ignored, because it may belong to an embedded
     * library.
     */
    private static final String GROUP = "bundle";

    private static final String FIX = "Specify jars that are OSGi bundles, such as those built with bnd";

    /** The agent's features, each with a pattern for the packages that it exports. */
    private static final List<Map.Entry<String, String>> PACKAGES = List.of(
            Map.entry("bowline-json", "(com\\.fasterxml|tools)\\.jackson(\\..*)?"),
            Map.entry("bowline-api", "org\\.bowline\\.api(\\..*)?"),
            Map.entry("bowline-spi", "org\\.bowline\\.spi\\..*"),
            Map.entry("bowline-http", "(jakarta|javax)\\.servlet(\\..*)?"));

    static BundleJar read(Path file) throws IOException {
        Optional<Attributes> headers;
        try {
            headers = JarHeaders.read(file);
        } catch (IOException e) {
            throw CliException.preconditionFailed(file + " is not a readable jar: " + e.getMessage(), FIX);
        }
        return of(file, headers.orElseThrow(() -> CliException.preconditionFailed(file + " has no manifest", FIX)));
    }

    private static BundleJar of(Path file, Attributes headers) throws CliException {
        String name = value(headers, "Bundle-SymbolicName", "");
        if (name.isEmpty()) {
            throw CliException.preconditionFailed(
                    file + " is not an OSGi bundle: its manifest lacks the header 'Bundle-SymbolicName'", FIX);
        }
        if (!value(headers, "Bundle-ManifestVersion", "").equals("2")) {
            throw CliException.preconditionFailed(
                    file + " is not an OSGi bundle: its manifest lacks the header 'Bundle-ManifestVersion: 2'", FIX);
        }
        if (headers.getValue("Fragment-Host") != null) {
            throw CliException.preconditionFailed(
                    file + " is a fragment. Fragments never become active, so hosts cannot check whether they work",
                    "Move the fragment's contents into the host bundle");
        }
        try {
            BundleJar bundle = new BundleJar(
                    file,
                    Names.name("Bundle-SymbolicName", name),
                    Names.version("Bundle-Version", value(headers, "Bundle-Version", "0.0.0")),
                    needs(headers.getValue("Import-Package")));
            bundle.path(); // throws if the name and version do not form a valid path
            return bundle;
        } catch (IllegalArgumentException e) {
            throw CliException.preconditionFailed(file + ": " + e.getMessage(), FIX);
        }
    }

    /**
     * Returns the features whose packages the bundle imports, lowest layer first. They must be declared as
     * dependencies, or they could be removed while the module is running.
     */
    private static List<String> needs(@Nullable String imports) {
        List<PackageClause> required = PackageClause.parse(imports).stream()
                .filter(clause -> !clause.optional())
                .toList();
        return PACKAGES.stream()
                .filter(feature ->
                        required.stream().anyMatch(clause -> clause.name().matches(feature.getValue())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the jar's path in the release's Maven repository. */
    String path() {
        return Names.pathOf(url());
    }

    /** Returns the jar's URL in the feature repository. */
    String url() {
        return "mvn:" + GROUP + "/" + symbolicName + "/" + version;
    }

    /**
     * Returns the default feature name: {@code bowline-x} for Bowline's own modules, and otherwise the symbolic name.
     */
    String feature() {
        return symbolicName.startsWith("org.bowline.")
                ? symbolicName.substring("org.".length()).replace('.', '-')
                : symbolicName;
    }

    private static String value(Attributes headers, String name, String fallback) {
        @Nullable String value = headers.getValue(name);
        return value == null ? fallback : value.split(";", 2)[0].strip();
    }
}
