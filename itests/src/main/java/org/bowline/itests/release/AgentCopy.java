package org.bowline.itests.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A copy of the packaged agent with a different version number for Bowline's own modules and features. The classes are
 * unchanged unless a fault is injected.
 */
public final class AgentCopy {
    private static final String MODULES_PREFIX = "system/org/bowline/";
    private static final List<String> VERSIONED_FILES =
            List.of("etc/org.apache.karaf.features.cfg", "etc/startup.properties");

    private final Path home;
    private final String version;
    private final Pattern oldVersion;

    private AgentCopy(Path home, String old, String version) {
        this.home = home;
        this.version = version;
        this.oldVersion = Pattern.compile("(?<![\\d.])" + Pattern.quote(old) + "(?!\\d)");
    }

    /**
     * Creates the copy.
     *
     * @param product the installation directory, {@code bowline-agent-<version>}
     * @param home the directory to create
     */
    public static AgentCopy of(Path product, Path home, String version) throws IOException {
        String name = String.valueOf(product.getFileName());
        String old = name.substring(name.lastIndexOf('-') + 1);
        AgentCopy copy = new AgentCopy(home, old, version);
        try (Stream<Path> tree = Files.walk(product)) {
            for (Path each : (Iterable<Path>) tree::iterator) {
                copy.copyFile(each, String.valueOf(product.relativize(each)));
            }
        }
        return copy;
    }

    /** The entry point for scripts. Takes the same arguments as {@link #of}. */
    public static void main(String[] args) throws IOException {
        of(Path.of(args[0]), Path.of(args[1]), args[2]);
    }

    public Path home() {
        return home;
    }

    private void copyFile(Path from, String path) throws IOException {
        boolean ours = path.startsWith(MODULES_PREFIX);
        Path to = home.resolve(ours ? renamed(path) : path);
        if (Files.isDirectory(from)) {
            Files.createDirectories(to);
        } else if (ours && path.endsWith(".jar")) {
            new JarCopy(from).version(version).write(to);
        } else if (ours || VERSIONED_FILES.contains(path)) {
            Files.writeString(to, renamed(Files.readString(from)));
        } else {
            Files.copy(from, to, StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    private String renamed(String text) {
        return oldVersion.matcher(text).replaceAll(Matcher.quoteReplacement(version));
    }

    /** Injects a fault into a module. */
    public AgentCopy bad(String module, Fault fault) throws IOException {
        Path jar = jar(module);
        Path good = jar.resolveSibling("good");
        Files.move(jar, good);
        new JarCopy(good).fault(fault, 0).write(jar);
        Files.delete(good);
        return this;
    }

    /** Deletes Karaf's main class, without which the JVM cannot start. */
    public AgentCopy withoutMain() throws IOException {
        try (Stream<Path> boot = Files.list(home.resolve("lib/boot"))) {
            Files.delete(boot.filter(jar -> jar.toString().contains("karaf.main"))
                    .findAny()
                    .orElseThrow());
        }
        return this;
    }

    private Path jar(String module) {
        return home.resolve(MODULES_PREFIX).resolve(module).resolve(version).resolve(module + "-" + version + ".jar");
    }
}
