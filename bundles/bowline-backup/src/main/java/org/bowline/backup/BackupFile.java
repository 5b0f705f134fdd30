package org.bowline.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** Reads a backup for the command line, so everything that it uses must work without OSGi and without a logger. */
public final class BackupFile {
    /** Receives the files in the order of the archive. */
    public interface Visitor {
        /** @param content valid during the call; need not be read or closed */
        void visit(String path, InputStream content) throws IOException;
    }

    /**
     * @param host the name of the host that wrote the backup
     * @param site false for a host backup
     * @param gaps what was missing or outdated when the backup was written
     */
    public record Summary(String host, Instant time, String version, boolean site, List<String> gaps) {}

    private BackupFile() {}

    /**
     * Reads a backup to its end, which checks the authentication tags of age and the checksum of gzip.
     *
     * @param keys any text that contains the private key; empty if the backup is not encrypted
     * @throws org.bowline.api.RefusedException if the key is wrong, or the backup is damaged or truncated
     */
    public static Summary read(Path file, String keys, Visitor visitor) throws IOException {
        try (InputStream in = Files.newInputStream(file);
                BackupReader reader = new BackupReader(in, keys)) {
            BackupManifest manifest = reader.manifest();
            reader.scan(visitor);
            return new Summary(
                    manifest.name(), manifest.time(), manifest.version(), manifest.site() != null, manifest.gaps());
        }
    }
}
