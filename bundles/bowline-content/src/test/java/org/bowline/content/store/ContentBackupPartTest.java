package org.bowline.content.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.bowline.api.identity.HostId;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.Digests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContentBackupPartTest {
    private DiskContentStore source;
    private ContentBackupPart part;

    @BeforeEach
    void open(@TempDir Path base) throws IOException {
        source = DiskContentStore.at(base, 0);
        part = new ContentBackupPart(source);
    }

    @AfterEach
    void close() throws Exception {
        source.close();
    }

    @Test
    void includesOnlyChunksChunkListsAndReferences() {
        assertThat(Stream.of("chunks/ab/ab12", "objects/ab12", "refs/ab12", "tmp/ab12", "packs/ab12.pack")
                        .filter(part::includes))
                .containsExactly("chunks/ab/ab12", "objects/ab12", "refs/ab12");
    }

    @Test
    void estimatesItsSizeFromTheChunks() throws IOException {
        byte[] bytes = new byte[5000];
        source.chunks().move(new Chunk(Digests.digest(bytes, 0, bytes.length), bytes.length), bytes);

        assertThat(part.estimateSize()).isEqualTo(5000);
    }

    @Test
    void aRestoredStoreIsMarkedForACheck(@TempDir Path store) throws IOException {
        part.prepareRestore(store, new HostId("a".repeat(26)));

        assertThat(new StoreLayout(store).restored()).exists();
    }
}
