package org.bowline.content.store;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.bowline.api.content.Digest;
import org.bowline.base.hash.Sha256;
import org.bowline.content.chunk.Digests;

/** Checks the bytes of a stored chunk or manifest while they are read. One thread. */
public record ChunkCheck(Consumer<ByteBuffer> hash, BooleanSupplier matches) {
    /** Compares their SHA-256. */
    public static ChunkCheck digest(Digest expected) {
        MessageDigest sha = Sha256.digest();
        return new ChunkCheck(sha::update, () -> Digests.named(sha.digest()).equals(expected));
    }

    /** Compares their CRC-32C, which finds what a disk changes in a tenth of the time. */
    static ChunkCheck checksum(long expected) {
        CRC32C crc = new CRC32C();
        return new ChunkCheck(crc::update, () -> crc.getValue() == expected);
    }

    /** Takes the next bytes. */
    public void update(byte[] bytes, int off, int len) {
        hash.accept(ByteBuffer.wrap(bytes, off, len));
    }

    /** Whether the bytes were the right ones; called once, after the last. */
    public boolean isRight() {
        return matches.getAsBoolean();
    }
}
