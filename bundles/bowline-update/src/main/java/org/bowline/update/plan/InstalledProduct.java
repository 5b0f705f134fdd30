package org.bowline.update.plan;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.base.release.ProductDescriptor;
import org.bowline.update.release.BundleIdentity;
import org.bowline.update.release.FeatureXml;
import org.osgi.framework.Version;

/**
 * What the agent's home brings, read from the home itself: so a wiped data directory or a wiped cache changes nothing
 * about it.
 *
 * @param version of the product
 * @param features version by name, those of Bowline alone
 * @param bundles by feature; only Bowline's own bundles
 */
public record InstalledProduct(
        String version, Map<String, String> features, Map<String, List<BundleIdentity>> bundles) {
    private static final Pattern JAR = Pattern.compile("mvn:org\\.bowline/([^/]+)/([^/]+)");

    public InstalledProduct {
        features = Map.copyOf(features);
        bundles = Map.copyOf(bundles);
    }

    /**
     * @param home with {@code system/}
     * @param etc with Karaf's own configuration
     * @throws IOException if this is no home of an agent
     */
    public static InstalledProduct read(Path home, Path etc) throws IOException {
        ProductDescriptor config = ProductDescriptor.read(etc.resolve("org.apache.karaf.features.cfg"));
        Path system = home.resolve("system/org/bowline");
        return new InstalledProduct(config.version(), config.features(), bundles(system, config.version()));
    }

    /** Reads the home of an agent. */
    public static InstalledProduct read(Path home) throws IOException {
        return read(home, home.resolve("etc"));
    }

    /** Whether it brings that feature in that version or in a later one. */
    public boolean outdoes(String feature, String at) {
        String own = features.get(feature);
        return own != null && !newer(at, own);
    }

    /** Whether one version comes after another. */
    public static boolean newer(String one, String other) {
        return osgi(one).compareTo(osgi(other)) > 0;
    }

    /** Maven keeps a qualifier apart from the numbers with a hyphen. */
    private static Version osgi(String version) {
        return Version.parseVersion(version.replaceFirst("^(\\d+\\.\\d+\\.\\d+)-", "$1."));
    }

    private static Map<String, List<BundleIdentity>> bundles(Path system, String version) throws IOException {
        Path xml = system.resolve("bowline-features")
                .resolve(version)
                .resolve("bowline-features-" + version + "-features.xml");
        Map<String, List<BundleIdentity>> bundles = new HashMap<>();
        for (var feature : FeatureXml.read(xml).features().entrySet()) {
            List<BundleIdentity> own = new ArrayList<>();
            for (String url : feature.getValue()) {
                Matcher jar = JAR.matcher(url);
                if (jar.matches()) {
                    String artifact = jar.group(1);
                    BundleIdentity name = BundleIdentity.of(system.resolve(artifact)
                            .resolve(jar.group(2))
                            .resolve(artifact + "-" + jar.group(2) + ".jar"));
                    if (!name.fragment()) {
                        own.add(name);
                    }
                }
            }
            bundles.put(feature.getKey().replaceFirst("/.*", ""), own);
        }
        return bundles;
    }
}
