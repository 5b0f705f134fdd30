package org.apache.ratis.util;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AtomicFileOutputStreamTest {
    private static final byte[] NEW = {'n', 'e', 'w'};

    @TempDir
    Path directory;

    /** Attempts to replace the file, simulating a write failure. */
    private static void fail(Path file) throws IOException {
        OutputStream out = new AtomicFileOutputStream(file.toFile());
        assertThatThrownBy(() -> out.write(NEW, 0, NEW.length + 1)).isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(out::close).isInstanceOf(IOException.class);
        out.close();
    }

    @Test
    void replacesTheFile() throws IOException {
        Path vote = Files.writeString(directory.resolve("raft-meta"), "old");

        try (OutputStream out = new AtomicFileOutputStream(vote.toFile())) {
            out.write(NEW);
            assertThat(vote).hasContent("old");
        }

        assertThat(vote).content().startsWith("new");
        assertThat(directory).isDirectoryNotContaining("glob:**.tmp");
    }

    @Test
    void keepsTheOldVoteIfTheWriteFails() throws IOException {
        Path vote = Files.writeString(directory.resolve("raft-meta"), "old");

        fail(vote);

        assertThat(vote).hasContent("old");
        assertThat(directory).isDirectoryNotContaining("glob:**.tmp");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "term=6\n", "term=6\n#crc32c=00000000\n"})
    void aDamagedVoteIsReplacedByItsCopy(String damaged) throws IOException {
        Path vote = directory.resolve("raft-meta");
        try (OutputStream out = new AtomicFileOutputStream(vote.toFile())) {
            out.write("term=7\n".getBytes(StandardCharsets.US_ASCII));
        }
        Files.writeString(vote, damaged);

        assertThat(AtomicFileOutputStream.repairVote(vote)).isTrue();

        assertThat(vote).content().startsWith("term=7\n");
    }

    @Test
    void aVoteWithoutAChecksumCountsOnlyIfItsCopyIsEqual() throws IOException {
        Path vote = Files.writeString(directory.resolve("raft-meta"), "term=7\n");
        Path copy = Files.writeString(directory.resolve("raft-meta.copy"), "term=7\n");
        assertThat(AtomicFileOutputStream.repairVote(vote)).isTrue();

        Files.writeString(copy, "term=6\n");

        assertThat(AtomicFileOutputStream.repairVote(vote)).isFalse();
    }

    @Test
    void deletesTheStaleVoterConfigurationIfTheWriteFails() throws IOException {
        Path voters = Files.writeString(directory.resolve("raft-meta.conf"), "old");

        fail(voters);

        assertThat(voters).doesNotExist();
    }
}
