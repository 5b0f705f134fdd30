package org.bowline.update.plan;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.base.release.AgentDescriptor;
import org.bowline.update.release.BundleIdentity;
import org.bowline.update.release.FeatureXml;
import org.osgi.framework.Version;

/**
 * The version and features of an agent. They are read from the installation directory, so they survive deletion of the
 * data directory or the cache.
 *
 * @param version the agent version
 * @param features the versions of Bowline's own features, by name
 * @param bundles Bowline's own OSGi bundles, by feature
 */
public record InstalledAgent(String version, Map<String, String> features, Map<String, List<BundleIdentity>> bundles) {
    private static final Pattern JAR = Pattern.compile("mvn:org\\.bowline/([^/]+)/([^/]+)");

    public InstalledAgent {
        features = Map.copyOf(features);
        bundles = Map.copyOf(bundles);
    }

    /**
     * @param home the installation directory, which contains {@code system/}
     * @param etc the directory that contains Karaf's configuration
     * @throws IOException if the directory does not contain an agent
     */
    public static InstalledAgent read(Path home, Path etc) throws IOException {
        AgentDescriptor config = AgentDescriptor.read(etc.resolve("org.apache.karaf.features.cfg"));
        Path system = home.resolve("system/org/bowline");
        return new InstalledAgent(config.version(), config.features(), bundles(system, config.version()));
    }

    /** Reads the agent in an installation directory. */
    public static InstalledAgent read(Path home) throws IOException {
        return read(home, home.resolve("etc"));
    }

    /** Returns whether the agent includes the given version of the feature or a later one. */
    public boolean supersedes(String feature, String at) {
        String own = features.get(feature);
        return own != null && !newer(at, own);
    }

    /** Returns whether the first version is newer than the second. */
    public static boolean newer(String one, String other) {
        return osgi(one).compareTo(osgi(other)) > 0;
    }

    /** Converts a Maven version, whose qualifier follows a hyphen, to an OSGi version. */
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
