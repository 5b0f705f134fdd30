package org.bowline.itests.benchmark;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.bowline.base.process.FileTree;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.Digests;
import org.bowline.content.store.ChunkBatch;
import org.bowline.content.store.DiskContentStore;
import org.bowline.itests.Agent;
import org.bowline.itests.Rest;
import org.bowline.itests.Site;
import org.bowline.itests.scale.ProcessUsage;

/** Measures an agent that has very many chunks or content items. */
final class LargeStore {
    private static final int CHUNKS_PER_PACK = 220; // as with chunks of the average size
    private static final int FILES_PER_UPLOAD = 2000;
    private static final int VIEWERS = 8;

    private final MeasuredGroup group;
    private final Path folder;

    LargeStore(MeasuredGroup group, Path folder) {
        this.group = group;
        this.folder = folder;
    }

    /**
     * Compares the start of a follower with and without the given number of chunks. The chunks are tiny, but the packs'
     * indexes, which are all that a start reads, have their real number and size.
     */
    Figures start(int chunks) throws IOException {
        Agent agent = group.followers().get(0).agent();
        Path packs = agent.base().resolve("data/store/packs");
        Path full = folder.resolve("packs-" + chunks);
        if (!Files.exists(full)) {
            writePacks(Files.createDirectory(full), chunks);
        }
        int files = FileTree.children(full).size();
        Figures figures = new Figures();
        agent.stop();
        Files.move(full, packs, StandardCopyOption.REPLACE_EXISTING);
        start(agent, "", figures);
        agent.stop();
        if (FileTree.children(Files.move(packs, full)).size() != files) {
            throw new IOException("the agent collected the chunks as garbage during the measurement");
        }
        start(agent, "empty: ", figures);
        return figures;
    }

    private static void start(Agent agent, String prefix, Figures figures) throws IOException {
        long began = System.nanoTime();
        agent.start().awaitReady();
        figures.put(prefix + "seconds", (System.nanoTime() - began) / 1e9);
        Site.await(
                "all modules have started",
                Site.TIMEOUT,
                () -> Files.exists(agent.base().resolve("run/started")));
        figures.put(prefix + "RSS MB", ProcessUsage.rss(agent.pid()) / 1024.0)
                .put(prefix + "heap MB", ProcessUsage.of(agent).heap() / 1024.0);
    }

    private void writePacks(Path target, int chunks) throws IOException {
        Path scratch = folder.resolve("scratch");
        for (int first = 0; first < chunks; first += CHUNKS_PER_PACK) {
            DiskContentStore store = DiskContentStore.at(scratch, 0);
            try (ChunkBatch batch = store.batch()) {
                for (int i = first; i < Math.min(chunks, first + CHUNKS_PER_PACK); i++) {
                    byte[] bytes = ByteBuffer.allocate(Integer.BYTES).putInt(i).array();
                    store.chunks().put(new Chunk(Digests.digest(bytes, 0, bytes.length), bytes.length), bytes, batch);
                }
                store.close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while writing packs");
            }
            for (Path file : FileTree.children(scratch.resolve("packs"))) {
                Files.move(file, target.resolve(file.getFileName()));
            }
        }
    }

    /** Measures concurrent viewers of a catalog with this many items. The items are kept for the next run. */
    Figures list(int items) throws IOException {
        Rest rest = group.leader().agent().rest();
        for (int left = items - rest.get("/content?limit=0").required("total").asInt();
                left > 0;
                left -= FILES_PER_UPLOAD) {
            try (Transfer transfer = new Transfer(group, SmallFiles.random(folder, Math.min(left, FILES_PER_UPLOAD)))) {
                transfer.awaitHeld(group.nodes());
                transfer.awaitSynced();
            }
        }
        return new Figures()
                .put("first page, seconds", slowestViewer(""))
                .put("search, seconds", slowestViewer("?search=file-42"));
    }

    /** Each viewer connects, and reads a page and its sync status. */
    private double slowestViewer(String query) throws IOException {
        long began = System.nanoTime();
        List<Process> viewers = new ArrayList<>();
        while (viewers.size() < VIEWERS) {
            viewers.add(group.leader().request("/content" + query, "/sync" + query));
        }
        return Pulls.secondsUntilEnd(viewers, began);
    }
}
