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

    /** Returns the directories of all modules, whether or not they have a UI. */
    static List<Path> modules() throws IOException {
        try (Stream<Path> all = Files.list(BUNDLES)) {
            return all.filter(directory -> Files.exists(directory.resolve("pom.xml")))
                    .sorted()
                    .toList();
        }
    }

    static List<Path> of(Path module) throws IOException {
        return files(module.resolve("src/main/ui"), ".*\\.tsx?");
    }

    /**
     * Returns the files under a directory whose paths match the regex, or an empty list if the directory does not
     * exist.
     */
    static List<Path> files(Path directory, String regex) throws IOException {
        try (Stream<Path> all = Files.isDirectory(directory) ? Files.walk(directory) : Stream.empty()) {
            return all.filter(file -> file.toString().matches(regex)).sorted().toList();
        }
    }

    /** Returns the first group of each match in a file. */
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
