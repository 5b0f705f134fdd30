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

/** SHA-256, which every Java platform has. */
public final class Sha256 {
    private Sha256() {}

    /** A new digest, for what comes in pieces. */
    public static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available in this JVM", e);
        }
    }

    /** The hash of these bytes, as hex. */
    public static String hex(byte[] bytes) {
        return hex(digest(), bytes);
    }

    /** The hash of what the digest was given and then these bytes, as hex. */
    public static String hex(MessageDigest digest, byte... last) {
        return HexFormat.of().formatHex(digest.digest(last));
    }

    /** The hash of that file, as hex; reads all of it. */
    public static String hex(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return copy(in, Long.MAX_VALUE, OutputStream.nullOutputStream());
        }
    }

    /**
     * Copies bytes and answers their hash, as hex.
     *
     * @param most bytes to copy; fewer if the stream ends before
     */
    public static String copy(InputStream in, long most, OutputStream out) throws IOException {
        DigestOutputStream hashed = new DigestOutputStream(out, digest());
        byte[] buffer = new byte[64 << 10];
        long left = most;
        while (left > 0) {
            int read = in.read(buffer, 0, (int) Math.min(left, buffer.length));
            if (read < 0) {
                break;
            }
            hashed.write(buffer, 0, read);
            left -= read;
        }
        return hex(hashed.getMessageDigest());
    }
}
