package org.bowline.volumes.tree;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.crypto.AEADBadTagException;
import org.bowline.api.content.Digest;
import org.bowline.api.content.chunks.ChunkStore;
import org.bowline.volumes.keys.AesSiv;
import org.bowline.volumes.keys.VolumeKey;

/**
 * Compresses and encrypts the chunks of one key. A chunk is a readable header, whose first byte is its kind, and a
 * Zstandard frame that is encrypted with {@link AesSiv}. Equal data gives equal chunks, and a chunk is named after the
 * hash of its ciphertext, so chunks are deduplicated, verified and copied without the key. Thread-safe.
 */
public final class ChunkCodec {
    /** The maximum size of a chunk in bytes: a block that cannot be compressed, and the headers. */
    public static final int MAX_CHUNK = Block.SIZE + 2048;

    // The kinds of chunks.
    static final byte BLOCK = 0;
    static final byte PAGE = 1;
    static final byte ROOT = 2;

    // Twice as fast as the default of 3, and 6 % larger on text but smaller on the benchmark's tables.
    private static final int LEVEL = 1;

    private interface CipherTask {
        byte[] run(AesSiv cipher) throws GeneralSecurityException;
    }

    private final VolumeKey key;
    private final Queue<AesSiv> idleCiphers = new ConcurrentLinkedQueue<>();

    public ChunkCodec(VolumeKey key) {
        this.key = key;
    }

    /** Stores up to {@link Block#SIZE} bytes, and returns the SHA-256 of their chunk. */
    public byte[] storeBlock(ChunkStore store, byte[] data, int length) throws IOException {
        return store(store, new byte[] {BLOCK}, data, length);
    }

    byte[] store(ChunkStore store, byte[] header, byte[] data, int length) throws IOException {
        byte[] frame = new byte[(int) Zstd.compressBound(length)];
        int size = (int) Zstd.compressByteArray(frame, 0, frame.length, data, 0, length, LEVEL);
        byte[] chunk = withCipher(cipher -> cipher.encrypt(header, frame, size));
        return HexFormat.of().parseHex(store.put(chunk).hex());
    }

    /** Returns the data of a block. Throws if its chunk is missing or malformed. */
    public byte[] loadBlock(ChunkSource source, Digest chunk) throws IOException {
        return decodeBlock(source.require(chunk));
    }

    byte[] decodeBlock(byte[] chunk) throws MalformedTreeException {
        MalformedTreeException.check(chunk[0] == BLOCK, "it has a page in place of a block");
        return decode(chunk, 1);
    }

    /** Authenticates a chunk, and returns the data that follows its header. */
    byte[] decode(byte[] chunk, int headerLength) throws MalformedTreeException {
        byte[] frame = withCipher(cipher -> cipher.decrypt(chunk, headerLength));
        try {
            long size = frame.length == 0 ? -1 : Zstd.getFrameContentSize(frame);
            MalformedTreeException.check(size >= 0 && size <= Block.SIZE, "a chunk has an invalid size");
            return size == 0 ? new byte[0] : Zstd.decompress(frame, (int) size);
        } catch (ZstdException e) {
            throw new MalformedTreeException("a chunk cannot be decompressed: " + e.getMessage());
        }
    }

    private byte[] withCipher(CipherTask task) throws MalformedTreeException {
        try {
            AesSiv cipher = idleCiphers.poll();
            if (cipher == null) {
                cipher = new AesSiv(HexFormat.of().parseHex(key.secret()));
            }
            byte[] result = task.run(cipher);
            idleCiphers.add(cipher);
            return result;
        } catch (AEADBadTagException e) {
            throw new MalformedTreeException("a chunk cannot be decrypted with the snapshot's key");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot use AES with the key " + key, e);
        }
    }

    /** Returns whether a chunk is the root of a tree. */
    public static boolean isRoot(byte[] chunk) {
        return chunk[0] == ROOT;
    }

    static Digest digest(byte[] hash) {
        return new Digest(Digest.PREFIX + HexFormat.of().formatHex(hash));
    }
}
