package org.bowline.itests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Packs a provider with {@code tar}, as its author would. */
public final class ProviderFile {
    private static final String MANIFEST = "provider.yaml";

    private ProviderFile() {}

    /**
     * Writes the archive, and blocks until it is complete.
     *
     * @param folder contains {@code provider.yaml}, which must be the first file in the archive
     */
    public static Path write(Path file, Path folder) throws IOException {
        List<String> command = new ArrayList<>(List.of("tar", "-C", folder + "", "-cf", file + "", MANIFEST));
        try (Stream<Path> all = Files.list(folder)) {
            all.map(path -> path.getFileName().toString())
                    .filter(name -> !name.equals(MANIFEST))
                    .sorted()
                    .forEach(command::add);
        }
        ExternalProgram.run(command);
        return file;
    }
}
