package org.bowline.content.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.bowline.api.identity.HostId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContentBackupPartTest {
    private final ContentBackupPart part = new ContentBackupPart();

    @Test
    void includesOnlyChunksChunkListsAndReferences() {
        assertThat(Stream.of("chunks/ab/ab12", "objects/ab12", "refs/ab12", "tmp/ab12", "usage")
                        .filter(part::includes))
                .containsExactly("chunks/ab/ab12", "objects/ab12", "refs/ab12");
    }

    @Test
    void aRestoredStoreIsMarkedForACheck(@TempDir Path store) throws IOException {
        part.prepareRestore(store, new HostId("a".repeat(26)));

        assertThat(new StoreLayout(store).restored()).exists();
    }
}
