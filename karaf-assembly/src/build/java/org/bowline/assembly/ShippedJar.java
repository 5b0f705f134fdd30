package org.bowline.assembly;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The metadata of a jar in the packaged agent.
 *
 * @param purl the package URL
 * @param license the Bundle-License header, or an empty string
 * @param embedded the package URLs of the Maven artifacts that are embedded in the jar
 * @param texts the licence and notice texts
 * @param foreign whether the jar contains third-party classes
 */
record ShippedJar(Path file, String purl, String license, Set<String> embedded, Set<String> texts, boolean foreign) {
    private static final Pattern REPOSITORY_PATH = Pattern.compile("system/(.+)/([^/]+)/([^/]+)/[^/]+");
    private static final Pattern LEGAL_TEXT =
            Pattern.compile("(?i).*(licen[cs]e|notice)[^/]*(?<!\\.class)|.*/licenses/.+");

    static ShippedJar read(Path home, Path file) throws IOException {
        Set<String> artifacts = new TreeSet<>();
        Set<String> texts = new LinkedHashSet<>();
        boolean foreign = false;
        try (JarFile jar = new JarFile(file.toFile(), false)) {
            for (JarEntry entry : Collections.list(jar.entries())) {
                String name = entry.getName();
                if (name.endsWith(".class")) {
                    foreign |= !name.startsWith("org/bowline/");
                } else if (name.endsWith("/pom.properties")) {
                    artifacts.add(purl(jar, entry));
                } else if (LEGAL_TEXT.matcher(name).matches()) {
                    texts.add(text(jar, entry));
                }
            }
            String purl = identify(home.relativize(file), artifacts);
            artifacts.remove(purl);
            String license = jar.getManifest().getMainAttributes().getValue("Bundle-License");
            return new ShippedJar(file, purl, license == null ? "" : license, artifacts, texts, foreign);
        }
    }

    /**
     * Identifies a jar by its path in the Maven repository or, failing that, by the pom.properties that matches its
     * file name.
     */
    private static String identify(Path path, Set<String> artifacts) {
        Matcher place = REPOSITORY_PATH.matcher(path.toString().replace('\\', '/'));
        if (place.matches()) {
            return purl(place.group(1).replace('/', '.'), place.group(2), place.group(3));
        }
        Optional<String> named = artifacts.stream()
                .filter(purl -> path.getFileName().toString().startsWith(name(purl)))
                .findFirst();
        return named.orElseThrow(() -> new IllegalStateException(path + " has no matching pom.properties"));
    }

    private static String purl(JarFile jar, JarEntry entry) throws IOException {
        Properties pom = new Properties();
        try (InputStream in = jar.getInputStream(entry)) {
            pom.load(in);
        }
        return purl(pom.getProperty("groupId"), pom.getProperty("artifactId"), pom.getProperty("version"));
    }

    private static String purl(String group, String artifact, String version) {
        return "pkg:maven/" + group + "/" + artifact + "@" + version;
    }

    private static String text(JarFile jar, JarEntry entry) throws IOException {
        try (InputStream in = jar.getInputStream(entry)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("\r", "")
                    .strip();
        }
    }

    /** Returns the artifact name from a package URL. */
    static String name(String purl) {
        return purl.replaceAll(".*/|@.*", "");
    }

    boolean isOwn() {
        return purl.startsWith("pkg:maven/org.bowline/");
    }
}
