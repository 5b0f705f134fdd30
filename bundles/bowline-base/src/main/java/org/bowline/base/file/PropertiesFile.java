package org.bowline.base.file;

import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/** Reads and writes small properties files in UTF-8. */
public final class PropertiesFile {
    private PropertiesFile() {}

    /**
     * Returns the properties in a file, or empty if the file does not exist.
     *
     * @throws IllegalArgumentException if the file is malformed
     */
    public static Optional<Properties> read(Path file) throws IOException {
        try (Reader in = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
            Properties properties = new Properties();
            properties.load(in);
            return Optional.of(properties);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /** Atomically replaces a file and syncs it to disk. Creates the parent directory if it is missing. */
    public static void write(Path file, Properties content) throws IOException {
        StringWriter text = new StringWriter();
        content.store(text, null);
        Files.createDirectories(file.toAbsolutePath().getParent());
        AtomicFiles.replace(file, text.toString().getBytes(StandardCharsets.UTF_8));
    }
}
