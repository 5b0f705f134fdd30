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
 * An OSGi bundle to be delivered.
 *
 * @param file the jar
 * @param needs the product's features whose packages it imports
 */
record BundleJar(Path file, String symbolicName, String version, List<String> needs) {
    /** The Maven group of all bundles. A pom in the jar has no say: it may be that of a library in it. */
    private static final String GROUP = "bundle";

    private static final String FIX = "Name jars of OSGi bundles, such as bnd or its plugins make";

    /** The product's features, and patterns of the packages that they export. */
    private static final List<Map.Entry<String, String>> PACKAGES = List.of(
            Map.entry("bowline-json", "com\\.fasterxml\\.jackson(\\..*)?"),
            Map.entry("bowline-api", "org\\.bowline\\.api(\\..*)?"),
            Map.entry("bowline-spi", "org\\.bowline\\.spi\\..*"),
            Map.entry("bowline-http", "(jakarta|javax)\\.servlet(\\..*)?"));

    static BundleJar read(Path file) throws IOException {
        Optional<Attributes> headers;
        try {
            headers = JarHeaders.read(file);
        } catch (IOException e) {
            throw CliException.unfit(file + " is not a jar that can be read: " + e.getMessage(), FIX);
        }
        return of(file, headers.orElseThrow(() -> CliException.unfit(file + " has no manifest", FIX)));
    }

    private static BundleJar of(Path file, Attributes headers) throws CliException {
        String name = value(headers, "Bundle-SymbolicName", "");
        if (name.isEmpty()) {
            throw CliException.unfit(file + " is not an OSGi bundle: it has no Bundle-SymbolicName", FIX);
        }
        if (!value(headers, "Bundle-ManifestVersion", "").equals("2")) {
            throw CliException.unfit(file + " is not an OSGi bundle: it has no Bundle-ManifestVersion: 2", FIX);
        }
        if (headers.getValue("Fragment-Host") != null) {
            throw CliException.unfit(
                    file + " is a fragment, which never becomes active, so no host could tell whether it works",
                    "Put what it holds into the bundle that it belongs to");
        }
        try {
            BundleJar bundle = new BundleJar(
                    file,
                    Names.name("Bundle-SymbolicName", name),
                    Names.version("Bundle-Version", value(headers, "Bundle-Version", "0.0.0")),
                    needs(headers.getValue("Import-Package")));
            bundle.path(); // it must have one
            return bundle;
        } catch (IllegalArgumentException e) {
            throw CliException.unfit(file + ": " + e.getMessage(), FIX);
        }
    }

    /** The features whose packages it imports, the lowest first. Unless named, they could be removed while it runs. */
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

    /** Where it is in the release's Maven repository. */
    String path() {
        return Names.pathOf(url());
    }

    /** What the feature repository names it by. */
    String url() {
        return "mvn:" + GROUP + "/" + symbolicName + "/" + version;
    }

    /** As the product names its features; of any other bundle its symbolic name. */
    String feature() {
        return symbolicName.startsWith("org.bowline.")
                ? symbolicName.substring("org.".length()).replace('.', '-')
                : symbolicName;
    }

    private static String value(Attributes headers, String name, String otherwise) {
        @Nullable String value = headers.getValue(name);
        return value == null ? otherwise : value.split(";", 2)[0].strip();
    }
}
