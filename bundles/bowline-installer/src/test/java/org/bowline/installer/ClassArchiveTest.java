package org.bowline.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs separate JVMs, because writing an archive requires a startup option. */
class ClassArchiveTest {
    @TempDir
    private Path folder;

    /** Writes an archive to the path in the first argument. */
    static final class Writer {
        public static void main(String[] args) {
            new ClassArchive(Path.of(args[0])).write();
        }
    }

    private int java(Path archive, String... options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(options));
        command.addAll(List.of("-cp", jars()));
        command.addAll(List.of(Writer.class.getName(), archive.toString()));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start()
                .waitFor();
    }

    /** Returns the test class path as jars, because classes in directories cannot be archived. */
    private String jars() throws IOException {
        List<String> jars = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            Path path = Path.of(entry);
            jars.add(Files.isDirectory(path) ? jar(path, jars.size()).toString() : entry);
        }
        return String.join(File.pathSeparator, jars);
    }

    private Path jar(Path classes, int number) throws IOException {
        Path jar = folder.resolve(number + ".jar");
        if (Files.exists(jar)) {
            return jar;
        }
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
                Stream<Path> all = Files.walk(classes)) {
            for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
                out.putNextEntry(new JarEntry(classes.relativize(file).toString()));
                Files.copy(file, out);
            }
        }
        return jar;
    }

    @Test
    void theNextJvmStartsFromTheArchive() throws Exception {
        Path archive = folder.resolve("a folder").resolve("classes.jsa");
        Files.createDirectory(archive.getParent());

        assertThat(java(archive, "-XX:+RecordDynamicDumpInfo")).isZero();

        assertThat(archive).isNotEmptyFile();
        assertThat(archive.getParent()).isDirectoryNotContaining("glob:**.part");
        assertThat(java(archive, "-XX:SharedArchiveFile=" + archive, "-Xshare:on"))
                .isZero();
    }

    @Test
    void aJvmThatCannotWriteTheArchiveOnlyLogsAMessage() throws Exception {
        Path archive = folder.resolve("classes.jsa");

        assertThat(java(archive)).isZero();

        assertThat(archive).doesNotExist();
        assertThat(folder.resolve("output")).content().contains("Could not write");
    }
}
