package org.bowline.driver.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.bowline.driver.process.run.PreparedCommand;
import org.jspecify.annotations.Nullable;

/**
 * The parts of the last assignment that the driver needs for calls that have no assignment parameter. Stored on disk,
 * because such a call may be the first one after an agent restart.
 *
 * @param folder the node's data directory
 * @param secret the cluster secret
 * @param registry the registry address, saved so that it stays the same while the registry module is unavailable
 * @param credentials the paths of credential files relative to the data directory, by credential name
 * @param cleanup the command to run before the data directory is deleted
 */
record NodeRecord(
        String folder,
        String secret,
        @Nullable String registry,
        Map<String, String> credentials,
        @Nullable PreparedCommand cleanup) {
    private static final int MAX_CREDENTIAL_BYTES = 64 << 10; // total bytes

    /** Returns the contents of the credential files that currently exist. */
    Map<String, String> readCredentials() throws IOException {
        Map<String, String> texts = new TreeMap<>();
        int left = MAX_CREDENTIAL_BYTES;
        for (Map.Entry<String, String> named : credentials.entrySet()) {
            Path file = Path.of(folder, named.getValue());
            if (Files.isRegularFile(file)) {
                try (InputStream in = Files.newInputStream(file)) {
                    byte[] bytes = in.readNBytes(left + 1);
                    left -= bytes.length;
                    texts.put(named.getKey(), new String(bytes, StandardCharsets.UTF_8));
                }
            }
            if (left < 0) {
                throw new IOException("the credentials are larger than " + (MAX_CREDENTIAL_BYTES >> 10) + " KiB");
            }
        }
        return texts;
    }

    /** Omits the secret so that it cannot leak into logs. */
    @Override
    public String toString() {
        return "NodeRecord[" + folder + "]";
    }
}
