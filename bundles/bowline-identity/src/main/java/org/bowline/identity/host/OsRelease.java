package org.bowline.identity.host;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * Identifies the machine's operating system.
 *
 * @param id the value of {@code ID}; defaults to {@code linux}, as specified in os-release(5)
 * @param versionId the value of {@code VERSION_ID}; empty if it is not set
 */
record OsRelease(String id, String versionId) {
    static OsRelease read(Path file) throws IOException {
        Properties values = new Properties(); // handles the comments and escapes of os-release, but not quotes
        try (Reader in = Files.newBufferedReader(file)) {
            values.load(in);
        }
        return new OsRelease(value(values, "ID", "linux"), value(values, "VERSION_ID", ""));
    }

    private static String value(Properties values, String key, String fallback) {
        return values.getProperty(key, fallback).strip().replaceFirst("^([\"'])(.*)\\1$", "$2");
    }
}
