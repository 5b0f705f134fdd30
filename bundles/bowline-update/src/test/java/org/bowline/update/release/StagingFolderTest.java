package org.bowline.update.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.bowline.base.file.AtomicFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StagingFolderTest {
    @TempDir
    Path base;

    @Test
    void aDeletedStagingDirectoryIsRecreated() throws IOException {
        StagingFolder staging = new StagingFolder(base.resolve("update/tmp"));
        AtomicFiles.deleteTree(base.resolve("update"));

        staging.requireSpace(9);

        assertThat(base.resolve("update/tmp")).isEmptyDirectory();
    }
}
