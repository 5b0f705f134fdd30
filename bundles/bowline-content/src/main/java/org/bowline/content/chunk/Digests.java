package org.bowline.content.chunk;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.bowline.api.content.Digest;
import org.bowline.base.hash.Sha256;

/** Makes the {@link Digest}s by which the store names content, manifests and chunks. */
public final class Digests {
    /** Bytes of a hash. */
    public static final int LENGTH = 32;

    private static final int READ = 64 << 10; // bytes

    private Digests() {}

    /** A fresh digest. */
    public static MessageDigest start() {
        return Sha256.digest();
    }

    /** The digest of those bytes. */
    public static Digest digest(byte[] bytes, int off, int len) {
        MessageDigest sha = start();
        sha.update(bytes, off, len);
        return named(sha.digest());
    }

    /** The digest of all that a stream still has; does not close it. */
    public static Digest digest(InputStream in) throws IOException {
        MessageDigest sha = start();
        byte[] buffer = new byte[READ];
        for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
            sha.update(buffer, 0, n);
        }
        return named(sha.digest());
    }

    /** The name of a hash that was taken. */
    public static Digest named(byte[] hash) {
        return new Digest(Digest.PREFIX + HexFormat.of().formatHex(hash));
    }

    /** The 32 bytes of a digest. */
    public static byte[] bytes(Digest digest) {
        return HexFormat.of().parseHex(digest.hex());
    }

    static byte[] of(String text) {
        return start().digest(text.getBytes(StandardCharsets.UTF_8));
    }
}
