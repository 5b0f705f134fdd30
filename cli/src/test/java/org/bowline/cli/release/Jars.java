package org.bowline.cli.release;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** Creates small jars for tests. */
final class Jars {
    private Jars() {}

    /** Creates a jar. The headers are alternating names and values. */
    static Path jar(Path file, String... headers) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        for (int i = 0; i < headers.length; i += 2) {
            manifest.getMainAttributes().putValue(headers[i], headers[i + 1]);
        }
        try (OutputStream out = Files.newOutputStream(file);
                JarOutputStream jar = new JarOutputStream(out)) {
            jar.putNextEntry(entry(JarFile.MANIFEST_NAME));
            manifest.write(jar);
            jar.putNextEntry(entry("a/File.class"));
            jar.write(file.getFileName().toString().getBytes(StandardCharsets.UTF_8));
            jar.closeEntry();
        }
        return file;
    }

    /** Creates an entry with a fixed time, so that the same arguments always produce the same bytes. */
    private static JarEntry entry(String name) {
        JarEntry entry = new JarEntry(name);
        entry.setTimeLocal(LocalDateTime.of(2020, 1, 1, 0, 0));
        return entry;
    }

    /** Creates an OSGi bundle. */
    static Path bundle(Path folder, String symbolicName, String version, String... headers) throws IOException {
        List<String> all = new ArrayList<>(List.of("Bundle-ManifestVersion", "2"));
        all.addAll(List.of("Bundle-SymbolicName", symbolicName, "Bundle-Version", version));
        all.addAll(List.of(headers));
        String name = symbolicName.replaceAll("[^A-Za-z0-9.]", "_");
        return jar(folder.resolve(name + "-" + version + ".jar"), all.toArray(String[]::new));
    }

    /** Copies an OSGi bundle and adds the Maven metadata of an embedded library. */
    static Path withLibrary(Path bundle) throws IOException {
        Path copy = bundle.resolveSibling("with-library-" + bundle.getFileName());
        try (JarFile from = new JarFile(bundle.toFile());
                OutputStream out = Files.newOutputStream(copy);
                JarOutputStream jar = new JarOutputStream(out, from.getManifest())) {
            jar.putNextEntry(new JarEntry("META-INF/maven/com.example/library/pom.properties"));
            jar.write("groupId=com.example\nartifactId=library\nversion=1\n".getBytes(StandardCharsets.UTF_8));
            jar.closeEntry();
        }
        return copy;
    }
}
