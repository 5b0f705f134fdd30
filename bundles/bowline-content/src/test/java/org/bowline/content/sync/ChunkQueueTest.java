package org.bowline.content.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkList;
import org.bowline.content.chunk.Digests;
import org.bowline.content.store.ChunkBatch;
import org.bowline.content.store.DiskContentStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ChunkQueueTest {
    private static final int MANY = 100_000;

    @TempDir
    Path base;

    /** Were all failures looked through for each question, this would take minutes. */
    @Test
    @Timeout(30)
    void hostsThatLackAllOfManyChunksAreSoonDoneWith() throws Exception {
        ByteBuffer entries = ByteBuffer.allocate(MANY * Chunk.ENCODED);
        for (int i = 0; i < MANY; i++) {
            entries.putInt(i).put(new byte[Digests.LENGTH - Integer.BYTES]).putInt(1);
        }
        Path list = Files.write(base.resolve("list"), entries.array());
        DiskContentStore store = DiskContentStore.at(base.resolve("store"), 0);

        try (ChunkQueue queue = new ChunkQueue(store, new FetchProgress(MANY));
                ChunkBatch batch = store.batch()) {
            queue.add(ChunkList.bare(list));
            queue.complete();
            assertThat(lacking(queue, batch)).isEqualTo(MANY);
            assertThat(lacking(queue, batch)).isEqualTo(MANY);
            assertThat(queue.isDrained()).isFalse();
        }
        store.close();
    }

    /** Asks a host that has nothing; answers how often. */
    private static int lacking(ChunkQueue queue, ChunkBatch batch) throws IOException {
        ChunkQueue.Visit visit = queue.visit();
        int asked = 0;
        for (var chunk = visit.next(batch); chunk.isPresent(); chunk = visit.next(batch)) {
            visit.lacks(chunk.get());
            asked++;
        }
        return asked;
    }
}
