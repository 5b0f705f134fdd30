package org.bowline.base.hash;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Helpers for SHA-256 hashes. */
public final class Sha256 {
    private Sha256() {}

    /** Returns a new digest for incremental hashing. */
    public static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available in this JVM", e);
        }
    }

    /** Returns the hex-encoded hash of the given bytes. */
    public static String hex(byte[] bytes) {
        return hex(digest(), bytes);
    }

    /** Completes the digest with the given final bytes, and returns the hex-encoded hash. */
    public static String hex(MessageDigest digest, byte... last) {
        return HexFormat.of().formatHex(digest.digest(last));
    }

    /** Reads a whole file and returns its hex-encoded hash. */
    public static String hex(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return copy(in, Long.MAX_VALUE, OutputStream.nullOutputStream());
        }
    }

    /**
     * Copies bytes from one stream to another, and returns their hex-encoded hash.
     *
     * @param maxBytes the maximum number of bytes to copy
     */
    public static String copy(InputStream in, long maxBytes, OutputStream out) throws IOException {
        DigestOutputStream hashed = new DigestOutputStream(out, digest());
        byte[] buffer = new byte[64 << 10];
        long remaining = maxBytes;
        while (remaining > 0) {
            int read = in.read(buffer, 0, (int) Math.min(remaining, buffer.length));
            if (read < 0) {
                break;
            }
            hashed.write(buffer, 0, read);
            remaining -= read;
        }
        return hex(hashed.getMessageDigest());
    }
}
