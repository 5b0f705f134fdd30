package org.bowline.content.store;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.bowline.api.content.Digest;
import org.bowline.base.hash.Sha256;
import org.bowline.content.chunk.Digests;

/** Verifies a stored chunk or manifest while it is being read. Not thread-safe. */
public record ChunkCheck(Consumer<ByteBuffer> hash, BooleanSupplier matches) {
    /** Returns a check that compares the SHA-256. */
    public static ChunkCheck digest(Digest expected) {
        MessageDigest sha = Sha256.digest();
        return new ChunkCheck(sha::update, () -> Digests.from(sha.digest()).equals(expected));
    }

    /** Returns a check that compares the CRC-32C, which detects disk corruption ten times faster than SHA-256. */
    static ChunkCheck checksum(long expected) {
        CRC32C crc = new CRC32C();
        return new ChunkCheck(crc::update, () -> crc.getValue() == expected);
    }

    /** Adds the next bytes to the hash. */
    public void update(byte[] bytes, int off, int len) {
        hash.accept(ByteBuffer.wrap(bytes, off, len));
    }

    /** Returns whether the data matched. Call this once, after the last update. */
    public boolean isIntact() {
        return matches.getAsBoolean();
    }
}
