package org.bowline.rest.http;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The certificates and keys in {@code src/test/resources/certificates}; {@code make.sh} there has made them. */
public final class TestPem {
    private TestPem() {}

    /** These files, one after the other. */
    public static String of(String... names) throws IOException {
        StringBuilder pem = new StringBuilder();
        for (String name : names) {
            pem.append(Files.readString(Path.of("src/test/resources/certificates", name)));
        }
        return pem.toString();
    }
}
