package org.bowline.backup;

import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.BackupPart;
import org.bowline.api.identity.HostId;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/** Checks whether an agent can start from an unpacked backup. */
final class BackupValidator {
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(32)
                    .maxTokenCount(2_000_000) // settings/files.json needs 14 tokens per file
                    .build())
            .build();

    private BackupValidator() {}

    /**
     * Checks the syntax of all JSON files, and then lets each module check its own files.
     *
     * @param folder the directory that contains {@code data} and {@code etc}
     * @throws RefusedException {@code BACKUP_INVALID}, naming the file
     */
    static void validate(Path folder, HostId host, List<BackupPart> parts) throws RefusedException {
        try {
            Path data = Files.createDirectories(folder.resolve("data"));
            try (Stream<Path> files = Files.find(
                    data,
                    3,
                    (file, found) -> found.isRegularFile() && file.toString().endsWith(".json"))) {
                for (Path file : files.toList()) {
                    requireJson(file);
                }
            }
            for (BackupPart part : parts) {
                part.prepareRestore(data.resolve(part.directory()), host);
            }
        } catch (IOException e) {
            String problem = String.valueOf(e.getMessage()).replace(folder + "/", "");
            throw new RefusedException(Backups.BACKUP_INVALID, "In the backup, " + problem, e);
        }
    }

    private static void requireJson(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file);
                JsonParser parser = JSON.createParser(ObjectReadContext.empty(), in)) {
            JsonToken first = parser.nextToken();
            if (first == null || !first.isStructStart() || parser.skipChildren().nextToken() != null) {
                throw new StreamReadException(parser, "expected one object or array");
            }
        } catch (JacksonException e) {
            if (e instanceof JacksonIOException disk && !(disk.getCause() instanceof CharConversionException)) {
                throw disk.getCause();
            }
            throw new IOException(file + " is not valid JSON, or is too complex", e);
        }
    }
}
