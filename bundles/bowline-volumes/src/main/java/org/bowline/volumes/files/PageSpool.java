package org.bowline.volumes.files;

import static org.bowline.volumes.files.PageChecksums.PAGE;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.bowline.volumes.tree.Block;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the changed pages of blocks in a temporary file, so that they can be compressed after the pause.
 *
 * <p>A <i>patch</i> is a block with the chunk of its earlier version. In place of a fingerprint, it has the position
 * and the mask of its changed pages. Patches occur only in a scanner's tree of changes, never in a snapshot.
 *
 * <p>Thread-safe, except for {@link #open}. The owner closes it.
 */
final class PageSpool implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(PageSpool.class);
    private static final long MAX_SIZE = 1L << 30; // bytes
    private static final int PATCH = Long.BYTES + Integer.BYTES;

    private final PageChecksums checksums;
    private final AtomicLong size = new AtomicLong();
    private volatile @Nullable FileChannel file;
    private volatile long capacity; // bytes

    PageSpool(PageChecksums checksums) {
        this.checksums = checksums;
    }

    /** Starts an empty file without a name, which invalidates all earlier patches. */
    void open(OpenFile directory) throws IOException {
        close();
        try (OpenFile temporary = checksums.isEmpty() ? null : directory.temporaryFile()) {
            if (temporary != null) {
                Path path = Path.of(temporary.path());
                file = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
                capacity = Math.min(MAX_SIZE, path.toFile().getUsableSpace() / 8);
            }
        }
    }

    /** Remembers the pages of a full block, if there is memory for them. */
    void remember(Block block, ByteBuffer data) {
        checksums.remember(block, data);
    }

    /**
     * Compares a full block with an earlier one, and returns that block or a patch. Returns empty if the earlier block
     * is unknown, or the spool is full.
     */
    Optional<Block> capture(long index, ByteBuffer data, Block old) throws IOException {
        long[] before = checksums.remembered(old);
        if (before == null) {
            return Optional.empty();
        }
        int pages = PageChecksums.changed(before, checksums.of(data));
        if (pages == 0) {
            return Optional.of(new Block(index, old.hash(), old.fingerprint()));
        }
        long length = (long) PAGE * Integer.bitCount(pages);
        long position = size.getAndAdd(length);
        if (position + length > capacity) {
            return Optional.empty();
        }
        byte[] patch =
                ByteBuffer.allocate(PATCH).putLong(position).putInt(pages).array();
        for (; pages != 0; pages &= pages - 1) {
            ByteBuffer page = firstPage(data, pages);
            while (page.hasRemaining()) {
                position += Objects.requireNonNull(file).write(page, position);
            }
        }
        return Optional.of(new Block(index, old.hash(), patch));
    }

    static boolean isPatch(Block block) {
        return block.fingerprint().length == PATCH;
    }

    /** Writes the changed pages of a patch over the data of its chunk. */
    void apply(Block patch, ByteBuffer data) throws IOException {
        ByteBuffer fields = ByteBuffer.wrap(patch.fingerprint());
        long position = fields.getLong();
        for (int pages = fields.getInt(); pages != 0; pages &= pages - 1, position += PAGE) {
            ByteBuffer page = firstPage(data, pages);
            while (page.hasRemaining()) {
                if (Objects.requireNonNull(file).read(page, position + page.position()) < 0) {
                    throw new EOFException("a temporary file of the snapshot is truncated");
                }
            }
        }
        checksums.forgetIfFull(patch);
    }

    private static ByteBuffer firstPage(ByteBuffer data, int pages) {
        return data.slice(Integer.numberOfTrailingZeros(pages) * PAGE, PAGE);
    }

    @Override
    public void close() {
        FileChannel open = file;
        capacity = 0;
        size.set(0);
        if (open != null) {
            try {
                open.close();
            } catch (IOException e) {
                LOG.debug("Cannot close a temporary file, whose contents are no longer needed", e);
            }
        }
    }
}
