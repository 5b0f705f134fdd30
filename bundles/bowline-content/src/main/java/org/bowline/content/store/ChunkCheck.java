package org.bowline.content.store;

import java.security.MessageDigest;
import java.util.zip.CRC32C;
import org.bowline.api.content.Digest;
import org.bowline.content.chunk.Digests;

/** Checks the bytes of a stored chunk or manifest while they are read. One thread. */
public interface ChunkCheck {

    /** Takes the next bytes. */
    void update(byte[] bytes, int off, int len);

    /** Whether the bytes were the right ones; called once, after the last. */
    boolean isRight();

    /** Compares their SHA-256. */
    static ChunkCheck digest(Digest expected) {
        MessageDigest sha = Digests.start();
        return new ChunkCheck() {
            @Override
            public void update(byte[] bytes, int off, int len) {
                sha.update(bytes, off, len);
            }

            @Override
            public boolean isRight() {
                return Digests.named(sha.digest()).equals(expected);
            }
        };
    }

    /** Compares their CRC-32C, which finds what a disk changes in a tenth of the time. */
    static ChunkCheck checksum(long expected) {
        CRC32C crc = new CRC32C();
        return new ChunkCheck() {
            @Override
            public void update(byte[] bytes, int off, int len) {
                crc.update(bytes, off, len);
            }

            @Override
            public boolean isRight() {
                return crc.getValue() == expected;
            }
        };
    }
}
