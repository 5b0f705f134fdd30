package org.bowline.base.supervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessOutputFileTest {
    @TempDir
    Path folder;

    @Test
    void anOversizedFileIsTruncatedEvenIfItCannotBeCopied() throws IOException {
        ProcessOutputFile output = new ProcessOutputFile(Files.writeString(folder.resolve("log"), "0123456789"));
        Files.createDirectories(folder.resolve("log.1"));

        assertThatThrownBy(() -> output.rotate(5)).isInstanceOf(IOException.class);

        assertThat(output.size()).isZero();
    }
}
