package org.bowline.base.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileTreeTest {
    @Test
    void eachAttemptGetsAnUnusedPathAndDeletesTheEarlierOnes(@TempDir Path root) throws IOException {
        Path attempts = root.resolve("attempts");
        Path sibling = Files.writeString(root.resolve("data"), "kept");
        Path first = FileTree.startAttempt(attempts);
        Files.writeString(Files.createDirectory(first).resolve("db"), "partial");

        Path second = FileTree.startAttempt(attempts);

        assertThat(second).hasParentRaw(attempts).isNotEqualTo(first);
        assertThat(attempts).isEmptyDirectory();
        assertThat(sibling).hasContent("kept");
    }
}
