package org.bowline.cli.release;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.bowline.base.release.Names;
import org.bowline.base.release.ReleaseManifest;

/**
 * The Karaf feature repository of a release.
 *
 * @param name the release name
 * @param version the release version
 */
record FeatureRepository(String name, String version) {
    /**
     * A feature in the repository.
     *
     * @param replaces the feature that this one replaces; empty if none
     */
    record Part(String name, String version, String replaces, List<BundleJar> jars) {
        Part {
            version = Names.version("the feature's version", version);
            jars = List.copyOf(jars);
        }

        /** Creates a feature. An empty name or version defaults to that of the first jar. */
        static Part of(String name, String version, String replaces, List<BundleJar> jars) {
            BundleJar first = jars.get(0);
            return new Part(
                    name.isEmpty() ? first.feature() : name,
                    version.isEmpty() ? first.version() : version,
                    replaces,
                    jars);
        }

        ReleaseManifest.Feature signed() {
            return new ReleaseManifest.Feature(
                    name,
                    version,
                    replaces,
                    jars.stream()
                            .map(jar -> new ReleaseManifest.BundleFile(jar.symbolicName(), jar.version(), jar.path()))
                            .toList());
        }

        private String xml() {
            String needs = jars.stream()
                    .flatMap(jar -> jar.needs().stream())
                    .distinct()
                    .filter(need -> !need.equals(name))
                    .map(need -> "    <feature dependency=\"true\">" + need + "</feature>\n")
                    .collect(Collectors.joining());
            String bundles = jars.stream()
                    .map(jar -> "    <bundle>" + jar.url() + "</bundle>\n")
                    .collect(Collectors.joining());
            return "  <feature name=\"%s\" version=\"%s\">\n%s%s  </feature>\n"
                    .formatted(name, version, needs, bundles);
        }
    }

    /** Returns the repository's path in the release. */
    String path() {
        return Names.pathOf(url());
    }

    /** Returns the URL from which Karaf loads the repository. */
    String url() {
        return "mvn:org.bowline.release/%s/%s/xml/features".formatted(name, version);
    }

    /**
     * Returns the repository as XML. Names, versions and paths contain only safe characters, so nothing needs escaping.
     */
    byte[] xml(List<Part> parts) {
        return """
        <?xml version="1.0" encoding="UTF-8"?>
        <features name="%s-%s" xmlns="http://karaf.apache.org/xmlns/features/v1.6.0">
        %s</features>
        """.formatted(name, version, parts.stream().map(Part::xml).collect(Collectors.joining()))
                .getBytes(StandardCharsets.UTF_8);
    }
}
