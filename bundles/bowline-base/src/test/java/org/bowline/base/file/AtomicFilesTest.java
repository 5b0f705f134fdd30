package org.bowline.base.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFilesTest {
    @TempDir
    Path directory;

    @Test
    void aFailedWriteLeavesTheFileUnchanged() throws IOException {
        Path file = directory.resolve("state");
        AtomicFiles.replace(file, new byte[] {1});

        assertThatThrownBy(() -> AtomicFiles.replace(file, out -> {
                    out.write(new byte[100_000]);
                    throw new IOException("disk full");
                }))
                .hasMessage("disk full");

        assertThat(file).hasBinaryContent(new byte[] {1});
        assertThat(directory).isDirectoryContaining(file::equals).isDirectoryNotContaining("glob:**.tmp");
    }

    @Test
    void deletesSymbolicLinksButNotTheirTargets() throws IOException {
        Path target = Files.writeString(directory.resolve("kept"), "kept");
        Path tree = Files.createDirectories(directory.resolve("tree/below")).getParent();
        Files.createSymbolicLink(tree.resolve("below/link"), target);

        AtomicFiles.deleteTree(tree);

        assertThat(tree).doesNotExist();
        assertThat(target).hasContent("kept");
    }

    @Test
    void deletesATreeThatIsDeeperThanTheLongestPath() throws IOException {
        Path tree = Files.createDirectory(directory.resolve("tree"));
        Path outer = directory.resolve("outer");
        for (int level = 0; level < 100; level++) {
            Files.move(tree, Files.createDirectory(outer).resolve("d".repeat(100)));
            Files.move(outer, tree);
        }

        AtomicFiles.deleteTree(tree);

        assertThat(directory).isEmptyDirectory();
    }
}
