package org.bowline.content.chunk;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.bowline.api.content.Digest;
import org.bowline.base.hash.Sha256;

/** Creates the {@link Digest}s that identify content items, manifests and chunks in the store. */
public final class Digests {
    /** The length of a SHA-256 hash in bytes. */
    public static final int LENGTH = 32;

    private Digests() {}

    /** Returns the digest of a byte range. */
    public static Digest digest(byte[] bytes, int off, int len) {
        MessageDigest sha = Sha256.digest();
        sha.update(bytes, off, len);
        return from(sha.digest());
    }

    /** Returns the digest of the rest of the stream. Does not close the stream. */
    public static Digest digest(InputStream in) throws IOException {
        return new Digest(Digest.PREFIX + Sha256.copy(in, Long.MAX_VALUE, OutputStream.nullOutputStream()));
    }

    /** Converts a raw hash to a digest. */
    public static Digest from(byte[] hash) {
        return new Digest(Digest.PREFIX + HexFormat.of().formatHex(hash));
    }

    /** Converts a digest to its raw 32-byte hash. */
    public static byte[] bytes(Digest digest) {
        return HexFormat.of().parseHex(digest.hex());
    }

    /** Parses the digest from the name of a file in the store. */
    public static Digest from(Path file) {
        return new Digest(Digest.PREFIX + file.getFileName());
    }
}
