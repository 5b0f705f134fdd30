package org.bowline.volumes.tree;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.content.Digest;
import org.bowline.api.content.chunks.ChunkStore;
import org.bowline.base.hash.Sha256;

/**
 * Checks untrusted trees whose chunks arrive in the order of {@link ChunkFiles}. Only the pages are kept, in a
 * temporary file, so a backup can be verified on a machine that has no space for its data. Not thread-safe.
 */
public final class StreamedTrees implements ChunkSource, Closeable {
    private static final long MAX_TRACKED = Runtime.getRuntime().maxMemory() / 600; // chunks; a third of the heap

    private record Extent(long offset, int length) {}

    private final FileChannel spool;
    private final Map<Digest, Extent> kept = new HashMap<>();
    private final Map<Digest, ChunkCodec> awaitedPages = new HashMap<>();
    private final Map<Digest, ChunkCodec> awaitedBlocks = new HashMap<>();

    /** @param directory where to create the temporary file, which is unlinked at once */
    public StreamedTrees(Path directory) throws IOException {
        spool = FileChannel.open(
                Files.createTempFile(directory, "bowline-chunks", ".tmp"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    /** Checks that a stored tree would pass {@link #verify} in a backup, and could not make other trees fail. */
    public static void check(ChunkStore store, ChunkCodec codec, Digest root, Path directory) throws IOException {
        try (StreamedTrees trees = new StreamedTrees(directory)) {
            trees.expect(codec, root);
            ChunkSource source = store::read;
            TreeWalk walk = new TreeWalk(store, chunks -> {
                for (Digest chunk : chunks) {
                    trees.add(source.require(chunk));
                }
            });
            walk.walk(root);
            MalformedTreeException.check(trees.awaitedBlocks.isEmpty(), "it refers to another snapshot");
            trees.verify(codec, root);
        }
    }

    /** Announces a tree, before its chunks are added. */
    public void expect(ChunkCodec codec, Digest root) {
        awaitedPages.put(root, codec);
    }

    /** Checks the next chunk. A damaged chunk has another hash, so {@link #verify} finds the real one missing. */
    public void add(byte[] chunk) throws IOException {
        Digest digest = digest(chunk);
        ChunkCodec ofBlock = awaitedBlocks.remove(digest);
        if (ofBlock != null) {
            ofBlock.decodeBlock(chunk);
        }
        ChunkCodec ofPage = awaitedPages.remove(digest);
        if (ofPage != null && !kept.containsKey(digest)) {
            TreePage page = TreePage.parse(chunk, TreePage.ROOT); // verify checks the levels
            Map<Digest, ChunkCodec> children = page.level() == 0 ? awaitedBlocks : awaitedPages;
            page.children().forEach(hash -> children.put(ChunkCodec.digest(hash), ofPage));
            keep(digest, chunk);
        }
    }

    /** Checks that a tree is well formed, and that all of its chunks have been added. */
    public void verify(ChunkCodec codec, Digest root) throws IOException {
        for (ValidatingReader tree = new ValidatingReader(this, codec, root); tree.hasEntry(); tree.advance()) {
            for (Block block = tree.nextBlock(); block != null; block = tree.nextBlock()) {
                if (awaitedBlocks.containsKey(block.chunk())) {
                    throw new IOException(
                            "a chunk of " + FileNames.format(tree.entry().path()) + " is missing or damaged");
                }
            }
        }
    }

    /** Returns a sink for a second pass over the chunks, which makes the given blocks readable. */
    public ChunkFiles.Sink keeping(Set<Digest> blocks) {
        return chunk -> {
            Digest digest = digest(chunk);
            if (blocks.contains(digest) && !kept.containsKey(digest)) {
                keep(digest, chunk);
            }
        };
    }

    private void keep(Digest digest, byte[] chunk) throws IOException {
        if (kept.size() + awaitedPages.size() + awaitedBlocks.size() > MAX_TRACKED) {
            throw new IOException("the volumes have too many chunks for the Java heap");
        }
        long end = spool.size();
        Channels.newOutputStream(spool.position(end)).write(chunk);
        kept.put(digest, new Extent(end, chunk.length));
    }

    private static Digest digest(byte[] chunk) {
        return new Digest(Digest.PREFIX + Sha256.hex(chunk));
    }

    @Override
    public Optional<byte[]> read(Digest digest) throws IOException {
        Extent extent = kept.get(digest);
        if (extent == null) {
            return Optional.empty();
        }
        return Optional.of(
                Channels.newInputStream(spool.position(extent.offset())).readNBytes(extent.length()));
    }

    @Override
    public void close() throws IOException {
        spool.close();
    }
}
