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
 * What the driver keeps of its last assignment, for the calls that come without one. It is on the disk, because the
 * next agent may get such a call first.
 *
 * @param folder of the node's data
 * @param secret of the cluster
 * @param registry the address of the registry, which must not change while its module is away
 * @param credentials files below the folder, by the names under which they are given out
 * @param cleanup runs before the folder is deleted
 */
record NodeRecord(
        String folder,
        String secret,
        @Nullable String registry,
        Map<String, String> credentials,
        @Nullable PreparedCommand cleanup) {
    private static final int CREDENTIALS = 64 << 10; // bytes in all

    /** The texts of those credentials that are there by now. */
    Map<String, String> readCredentials() throws IOException {
        Map<String, String> texts = new TreeMap<>();
        int left = CREDENTIALS;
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
                throw new IOException("the credentials have more than " + (CREDENTIALS >> 10) + " KiB");
            }
        }
        return texts;
    }

    /** The secret stays out of logs. */
    @Override
    public String toString() {
        return "NodeRecord[" + folder + "]";
    }
}
