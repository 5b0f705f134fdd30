package org.bowline.itests.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Looks up the jars that make up each feature of the packaged agent. */
public final class AgentFeatures {
    private static final Pattern BUNDLE = Pattern.compile("mvn:([^/]+)/([^/]+)/([^/<]+)</bundle>");

    private final Path system;
    private final String features;

    /** @param home the installation directory */
    public AgentFeatures(Path home) throws IOException {
        system = home.resolve("system");
        try (Stream<Path> tree = Files.walk(system.resolve("org/bowline/bowline-features"))) {
            features = Files.readString(tree.filter(path -> path.toString().endsWith("-features.xml"))
                    .findAny()
                    .orElseThrow());
        }
    }

    /** The jars of a feature: first the module itself, then its libraries. */
    public List<Path> jars(String feature) {
        Matcher found = Pattern.compile("(?s)<feature name=\"" + feature + "\" version=.*?</bundle>\\s*</feature>")
                .matcher(features);
        if (!found.find()) {
            throw new IllegalArgumentException("the agent has no feature " + feature);
        }
        List<Path> jars = new ArrayList<>();
        for (Matcher bundle = BUNDLE.matcher(found.group()); bundle.find(); ) {
            String artifact = bundle.group(2);
            Path folder = system.resolve(bundle.group(1).replace('.', '/')).resolve(artifact);
            Path jar = folder.resolve(bundle.group(3)).resolve(artifact + "-" + bundle.group(3) + ".jar");
            jars.add(artifact.equals(feature) ? 0 : jars.size(), jar);
        }
        return jars;
    }
}
