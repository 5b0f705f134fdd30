package org.bowline.ui.check;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The TypeScript files of all modules. */
final class UiSources {
    static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    static final Path BUNDLES = ROOT.resolve("bundles");

    private UiSources() {}

    /** The folders of all modules, with and without a UI. */
    static List<Path> modules() throws IOException {
        try (Stream<Path> all = Files.list(BUNDLES)) {
            return all.filter(folder -> Files.exists(folder.resolve("pom.xml")))
                    .sorted()
                    .toList();
        }
    }

    static List<Path> of(Path module) throws IOException {
        return files(module.resolve("src/main/ui"), ".*\\.tsx?");
    }

    /** The files below a folder whose path matches; none if the folder does not exist. */
    static List<Path> files(Path folder, String regex) throws IOException {
        try (Stream<Path> all = Files.isDirectory(folder) ? Files.walk(folder) : Stream.empty()) {
            return all.filter(file -> file.toString().matches(regex)).sorted().toList();
        }
    }

    /** The first group of each match in a file. */
    static List<String> find(Pattern pattern, Path file) {
        try {
            return pattern.matcher(Files.readString(file))
                    .results()
                    .map(found -> found.group(1))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
