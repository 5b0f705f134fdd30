package org.bowline.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.bowline.base.shell.ShellFrame;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The test plays the agent's side of the socket. */
@Timeout(60)
class ResumptionTest {
    private static final ShellFrame RESUME = ShellFrame.of(ShellFrame.RESUME, "update:status\0--wait\0ten");

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private ServerSocketChannel agent;

    @TempDir
    Path base;

    @BeforeEach
    void listen() throws IOException {
        Path socket = Files.createDirectories(base.resolve("run")).resolve("shell.sock");
        agent = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
    }

    @AfterEach
    void close() throws IOException {
        agent.close();
    }

    private CompletableFuture<Integer> apply(Duration timeout) {
        return CompletableFuture.supplyAsync(
                () -> new Resumption(timeout).run(new LocalClient(base), List.of("update:apply", "x"), out));
    }

    /** Accepts a client, sends the frames, and disconnects. Returns the client's hello. */
    private String answer(ShellFrame... frames) throws IOException {
        try (SocketChannel client = agent.accept()) {
            String hello = new String(ShellFrame.read(client).orElseThrow().bytes(), UTF_8);
            for (ShellFrame frame : frames) {
                frame.write(client);
            }
            return hello;
        }
    }

    @Test
    void theNamedCommandDecidesTheResultAfterARestart() throws Exception {
        CompletableFuture<Integer> code = apply(Duration.ofMinutes(1));

        assertThat(answer(ShellFrame.of(ShellFrame.OUT, "started "), RESUME)).contains("update:apply");
        answer(); // the old agent was still stopping
        String hello = answer(ShellFrame.of(ShellFrame.OUT, "stopped"), ShellFrame.exit(9));

        assertThat(hello).contains("[\"update:status\",\"--wait\",\"ten\"]");
        assertThat(code.get()).isEqualTo(9);
        assertThat(out.toString(UTF_8)).isEqualTo("started stopped");
    }

    @Test
    void otherCommandsAreNeverRepeated() throws Exception {
        CompletableFuture<Integer> code = apply(Duration.ofMinutes(5));

        answer();

        assertThat(code.get()).isEqualTo(ExitCode.NO_AGENT);
    }

    @Test
    void theClientGivesUpIfTheAgentDoesNotComeBack() throws Exception {
        CompletableFuture<Integer> code = apply(Duration.ZERO);

        answer(RESUME);

        assertThat(code.get()).isEqualTo(ExitCode.NO_AGENT);
    }

    @Test
    void anAgentCannotChooseAFileThatTheClientSends() throws Exception {
        Path secret = Files.writeString(base.resolve("id_ed25519"), "secret");
        CompletableFuture<Integer> code = apply(Duration.ofMinutes(5));

        answer(ShellFrame.of(ShellFrame.RESUME, "content:add\0" + secret));

        assertThat(code.get()).isEqualTo(ExitCode.NO_AGENT);
    }
}
