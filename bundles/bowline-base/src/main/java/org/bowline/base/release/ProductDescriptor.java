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
 * What the home of an agent says of itself in Karaf's own configuration.
 *
 * @param version of the product
 * @param features version by name, those of Bowline alone, without the installer: it does not change itself
 */
public record ProductDescriptor(String version, Map<String, String> features) {
    /** Its path in a home. */
    public static final String FILE = "etc/org.apache.karaf.features.cfg";

    private static final int LARGEST = 1 << 20; // bytes
    private static final Pattern FEATURE = Pattern.compile("(bowline-[^/\\s,()]+)/([^\\s,()]+)");
    private static final Pattern REPOSITORY =
            Pattern.compile("mvn:org\\.bowline/bowline-features/([^/,\\s]+)/xml/features");

    public ProductDescriptor {
        features = Map.copyOf(features);
    }

    /** @throws IOException if that is no configuration of an agent */
    public static ProductDescriptor read(Path file) throws IOException {
        Properties config = new Properties();
        try {
            byte[] bytes = SmallFile.read(file, LARGEST);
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
        return new ProductDescriptor(repository.group(1), features);
    }
}
