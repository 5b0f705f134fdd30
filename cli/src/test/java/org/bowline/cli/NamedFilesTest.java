package org.bowline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NamedFilesTest {
    @TempDir
    Path folder;

    @Test
    void onlyTheFilesOfAnUploadAreOffered() throws IOException {
        String file = Files.writeString(folder.resolve("notes"), "four").toString();

        assertThat(NamedFiles.of(List.of("content:add", "--dry-run", file, folder.toString())))
                .containsExactly(entry(file, 4L));
        assertThat(NamedFiles.of(List.of("content:get", "notes", "-o", file))).isEmpty();
    }

    @Test
    void theAgentGetsNoOtherFile() throws IOException {
        String named = Files.createFile(folder.resolve("named")).toString();
        String secret = Files.createFile(folder.resolve("secret")).toString();
        try (SocketChannel socket = SocketChannel.open()) {
            StandardInput input = new StandardInput(new AgentConnection(socket), Set.of(named));

            assertThat(input.replaceBy(secret)).isFalse();
            assertThat(input.replaceBy(named)).isTrue();
        }
    }
}
