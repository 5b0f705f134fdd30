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

    @Test
    void theCauseOfAnExitIsSearchedOnlyInTheOutputOfTheLastProcess() throws IOException {
        String earlier = "fatal: disk full\n";
        String shutdown = "closing a connection\n".repeat(500) + "bye\n";
        ProcessOutputFile output = new ProcessOutputFile(Files.writeString(folder.resolve("log"), earlier + shutdown));
        ExitCause fatal =
                lines -> lines.stream().filter(line -> line.startsWith("fatal")).findFirst();

        assertThat(output.explainExit(0, "disk", fatal)).isEqualTo("fatal: *** full");
        assertThat(output.explainExit(earlier.length(), "", fatal)).isEqualTo("bye");
    }
}
