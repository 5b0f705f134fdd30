package org.bowline.itests.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import javax.tools.ToolProvider;

/** Compiles a single-class plug-in. */
public final class TinyPlugin {
    private TinyPlugin() {}

    /**
     * Builds the jar of an OSGi bundle that is named after the package of its class.
     *
     * @param folder the directory for sources, classes and jars; plug-ins built there earlier are on the class path
     * @param type the fully qualified class name
     * @param source the source code without the package declaration
     * @param headers additional manifest headers
     */
    public static Path build(Path folder, String type, String version, String source, Map<String, String> headers)
            throws IOException {
        String name = type.substring(0, type.lastIndexOf('.'));
        String path = type.replace('.', '/');
        Path file = folder.resolve(path + ".java");
        Files.createDirectories(file.getParent());
        Files.writeString(file, "package " + name + ";\n" + source);
        String classPath = folder + ":" + System.getProperty("java.class.path");
        List<String> arguments = List.of("--release", "25", "-proc:none", "-cp", classPath, file.toString());
        if (ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)) != 0) {
            throw new IOException(file + " does not compile");
        }
        Manifest manifest = new Manifest();
        Attributes main = manifest.getMainAttributes();
        main.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        main.putValue("Bundle-ManifestVersion", "2");
        main.putValue("Bundle-SymbolicName", name);
        main.putValue("Bundle-Version", version);
        headers.forEach(main::putValue);
        Path jar = folder.resolve(name + "-" + version + ".jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            out.putNextEntry(new JarEntry(path + ".class"));
            Files.copy(folder.resolve(path + ".class"), out);
        }
        return jar;
    }
}
