package org.bowline.volumes.tree;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.api.content.Digest;
import org.bowline.api.content.chunks.ChunkStore;
import org.bowline.api.identity.BackupPart;

/**
 * The files {@code NUMBER.chunks} of a site backup. Each is a sequence of chunks, each preceded by its length (4
 * bytes). All children of a page follow the first occurrence of that page, which {@link StreamedTrees} relies on.
 */
public final class ChunkFiles {
    /** The directory under {@code data} that has these files. */
    public static final String DIRECTORY = "snapshots-backup";

    /** The file with the master keys. It comes first. */
    public static final String KEYS = "keys.json";

    /** The file that lists the snapshots. It precedes their chunks. */
    public static final String INDEX = "snapshots.json";

    private static final String REPAIRING = "a snapshot is being repaired; try again";

    /** Receives chunks. */
    public interface Sink {
        void add(byte[] chunk) throws IOException;
    }

    private ChunkFiles() {}

    public static boolean isChunkFile(String path) {
        return path.matches("\\d+\\.chunks");
    }

    /** Adds all chunks of the trees to a backup. */
    public static void write(ChunkStore store, List<Digest> roots, BackupPart.Archive archive) throws IOException {
        ByteBuffer file = ByteBuffer.allocate((int) BackupPart.SMALL_FILE);
        AtomicInteger number = new AtomicInteger();
        TreeWalk walk = new TreeWalk(store, digests -> {
            for (Digest digest : digests) {
                byte[] chunk = store.read(digest).orElseThrow(() -> new IOException(REPAIRING));
                if (file.remaining() < Integer.BYTES + chunk.length) {
                    archive.add(number.getAndIncrement() + ".chunks", Arrays.copyOf(file.array(), file.position()));
                    file.clear();
                }
                file.putInt(chunk.length).put(chunk);
            }
        });
        for (Digest root : roots) {
            if (!walk.walk(root)) {
                throw new IOException(REPAIRING);
            }
        }
        archive.add(number + ".chunks", Arrays.copyOf(file.array(), file.position()));
    }

    /** Reads one untrusted file to its end. The caller closes it. */
    public static void read(InputStream file, Sink sink) throws IOException {
        for (byte[] header = file.readNBytes(Integer.BYTES);
                header.length > 0;
                header = file.readNBytes(Integer.BYTES)) {
            int length =
                    header.length == Integer.BYTES ? ByteBuffer.wrap(header).getInt() : 0;
            MalformedTreeException.check(length > 0 && length <= ChunkCodec.MAX_CHUNK, "a chunk has an invalid length");
            byte[] chunk = new byte[length];
            MalformedTreeException.check(file.readNBytes(chunk, 0, length) == length, "a chunk is truncated");
            sink.add(chunk);
        }
    }
}
