package org.bowline.content.chunk;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.bowline.api.content.Digest;
import org.bowline.base.hash.Sha256;

/** Makes the {@link Digest}s by which the store names content, manifests and chunks. */
public final class Digests {
    /** Bytes of a hash. */
    public static final int LENGTH = 32;

    private Digests() {}

    /** The digest of those bytes. */
    public static Digest digest(byte[] bytes, int off, int len) {
        MessageDigest sha = Sha256.digest();
        sha.update(bytes, off, len);
        return named(sha.digest());
    }

    /** The digest of all that a stream still has; does not close it. */
    public static Digest digest(InputStream in) throws IOException {
        return new Digest(Digest.PREFIX + Sha256.copy(in, Long.MAX_VALUE, OutputStream.nullOutputStream()));
    }

    /** The name of a hash that was taken. */
    public static Digest named(byte[] hash) {
        return new Digest(Digest.PREFIX + HexFormat.of().formatHex(hash));
    }

    /** The 32 bytes of a digest. */
    public static byte[] bytes(Digest digest) {
        return HexFormat.of().parseHex(digest.hex());
    }

    /** The digest that a file of the store is named by. */
    public static Digest named(Path file) {
        return new Digest(Digest.PREFIX + file.getFileName());
    }
}
