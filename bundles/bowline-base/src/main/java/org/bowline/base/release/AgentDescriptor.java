package org.bowline.base.release;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The version and features of an agent installation, read from its Karaf configuration.
 *
 * @param version the agent version
 * @param features the versions of Bowline's features by name, excluding the installer, which never updates itself
 */
public record AgentDescriptor(String version, Map<String, String> features) {
    /** The path of the configuration file in an installation directory. */
    public static final String FILE = "etc/org.apache.karaf.features.cfg";

    private static final int MAX_FILE_SIZE = 1 << 20; // bytes
    private static final Pattern FEATURE = Pattern.compile("(bowline-[^/\\s,()]+)/([^\\s,()]+)");
    private static final Pattern REPOSITORY =
            Pattern.compile("mvn:org\\.bowline/bowline-features/([^/,\\s]+)/xml/features");

    public AgentDescriptor {
        features = Map.copyOf(features);
    }

    /** @throws IOException if the file cannot be read or is not an agent's configuration */
    public static AgentDescriptor read(Path file) throws IOException {
        Properties config = new Properties();
        try {
            byte[] bytes = SmallFile.read(file, MAX_FILE_SIZE);
            config.load(new InputStreamReader(new ByteArrayInputStream(bytes), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " cannot be read", e);
        }
        Map<String, String> features = new TreeMap<>();
        Matcher feature = FEATURE.matcher(config.getProperty("featuresBoot", ""));
        while (feature.find()) {
            features.put(feature.group(1), feature.group(2));
        }
        features.remove("bowline-installer");
        Matcher repository = REPOSITORY.matcher(config.getProperty("featuresRepositories", ""));
        if (!repository.find() || features.isEmpty()) {
            throw new IOException(file + " does not list any Bowline features");
        }
        return new AgentDescriptor(repository.group(1), features);
    }
}
