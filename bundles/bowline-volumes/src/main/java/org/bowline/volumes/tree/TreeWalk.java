package org.bowline.volumes.tree;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.bowline.api.content.Digest;
import org.bowline.api.content.chunks.ChunkStore;

/**
 * Visits the chunks of untrusted trees without their keys, and skips most subtrees that it has already visited. Not
 * thread-safe.
 */
public final class TreeWalk {
    private static final int MAX_REMEMBERED = 40_000; // pages; about 7 MB
    private static final int BATCH = 512; // chunks

    /** Receives up to {@link #MAX_BATCH} chunks. A page is passed before it is read, so the visitor can fetch it. */
    public interface Visitor {
        void visit(List<Digest> chunks) throws IOException;
    }

    public static final int MAX_BATCH = BATCH + TreePage.MAX_CHILDREN;

    private final ChunkStore store;
    private final Visitor visitor;
    private final Set<Digest> visited = new HashSet<>();
    private final List<Digest> blocks = new ArrayList<>();
    private int references;

    public TreeWalk(ChunkStore store, Visitor visitor) {
        this.store = store;
        this.visitor = visitor;
    }

    /** Returns whether the store has every chunk of a tree. */
    public static boolean isComplete(ChunkStore store, Digest root) throws IOException {
        AtomicBoolean complete = new AtomicBoolean(true);
        return new TreeWalk(
                                store,
                                chunks -> complete.compareAndSet(
                                        true, chunks.stream().allMatch(store::has)))
                        .walk(root)
                && complete.get();
    }

    /** Returns false if a page is missing, so that the chunks below it could not be visited. */
    public boolean walk(Digest root) throws IOException {
        references = 0;
        visitor.visit(List.of(root));
        boolean complete = walk(root, TreePage.ROOT);
        visitBlocks();
        return complete;
    }

    private boolean walk(Digest chunk, int level) throws IOException {
        if (visited.contains(chunk)) {
            return true;
        }
        Optional<byte[]> stored = store.read(chunk);
        if (stored.isEmpty()) {
            return false;
        }
        TreePage page = TreePage.parse(stored.get(), level);
        references += page.children().size();
        MalformedTreeException.check(references <= TreePage.MAX_REFERENCES, "it has too many chunks");
        List<Digest> children = page.children().stream().map(ChunkCodec::digest).toList();
        boolean complete = true;
        if (page.level() == 0) {
            blocks.addAll(children);
            if (blocks.size() >= BATCH) {
                visitBlocks();
            }
        } else {
            visitor.visit(children);
            for (Digest child : children) {
                complete &= walk(child, page.level() - 1);
            }
        }
        if (complete && visited.size() < MAX_REMEMBERED) {
            visited.add(chunk);
        }
        return complete;
    }

    private void visitBlocks() throws IOException {
        visitor.visit(blocks.stream().distinct().toList());
        blocks.clear();
    }
}
