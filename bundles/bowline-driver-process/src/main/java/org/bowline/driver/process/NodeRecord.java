package org.bowline.driver.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * A saved subset of the last assignment, for driver methods that do not take one as a parameter. It is stored on disk
 * because one of those methods may be the first to be called after an agent restart.
 */
record NodeRecord(String folder, String secret, Map<String, String> credentials) {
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
