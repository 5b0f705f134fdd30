package org.bowline.rest.http;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Loads the certificates and keys that {@code make.sh} generated in {@code src/test/resources/certificates}. */
public final class TestPem {
    private TestPem() {}

    /** Returns the concatenated contents of the named files. */
    public static String of(String... names) throws IOException {
        StringBuilder pem = new StringBuilder();
        for (String name : names) {
            pem.append(Files.readString(Path.of("src/test/resources/certificates", name)));
        }
        return pem.toString();
    }
}
