package org.bowline.content.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkList;
import org.bowline.content.chunk.Digests;
import org.bowline.content.store.DiskContentStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ChunkQueueTest {
    private static final int MANY = 100_000;

    @TempDir
    Path base;

    /** This test would take minutes if every request scanned all the failed chunks. */
    @Test
    @Timeout(30)
    void hostsThatAreMissingManyChunksAreProcessedQuickly() throws Exception {
        ByteBuffer entries = ByteBuffer.allocate(MANY * Chunk.ENCODED);
        for (int i = 0; i < MANY; i++) {
            entries.putInt(i).put(new byte[Digests.LENGTH - Integer.BYTES]).putInt(1);
        }
        Path list = Files.write(base.resolve("list"), entries.array());
        DiskContentStore store = DiskContentStore.at(base.resolve("store"), 0);

        try (ChunkQueue queue = new ChunkQueue(store, new FetchProgress(MANY))) {
            queue.add(ChunkList.headerless(list));
            queue.complete();
            assertThat(countRequests(queue)).isEqualTo(MANY);
            assertThat(countRequests(queue)).isEqualTo(MANY);
            assertThat(queue.isDrained()).isFalse();
        }
        store.close();
    }

    /** Simulates a host that has no chunks, and returns the number of requests. */
    private static int countRequests(ChunkQueue queue) throws IOException {
        ChunkQueue.Visit visit = queue.visit();
        int asked = 0;
        for (var chunk = visit.next(); chunk.isPresent(); chunk = visit.next()) {
            visit.markMissing(chunk.get());
            asked++;
        }
        return asked;
    }
}
