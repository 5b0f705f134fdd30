package org.bowline.shell.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.apache.karaf.shell.api.console.Session;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RemoteTerminalTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final byte CTRL_C = 3;

    private static final class DisconnectedClient extends OutputStream {
        @Override
        public void write(int value) {
            throw new ClientGoneException();
        }
    }

    @Test
    void ctrlCDoesNotWaitForInputThatCouldNotBeEchoed() throws Exception {
        RemoteTerminal terminal = new RemoteTerminal("xterm", new DisconnectedClient(), 80, 24);
        TerminalInput keyboard = new TerminalInput(terminal);
        keyboard.type(new byte[] {'x'});
        Thread feeding = Thread.ofPlatform().daemon().start(keyboard);
        assertThat(feeding.join(TIMEOUT)).isTrue();
        // The task may fail, because the echo of Ctrl-C cannot be sent either, but it must end.
        FutureTask<?> ctrlC = new FutureTask<>(() -> {
            keyboard.type(new byte[] {CTRL_C});
            return "";
        });

        Thread reading = Thread.ofPlatform().daemon().start(ctrlC);

        assertThat(reading.join(TIMEOUT)).isTrue();
    }

    @Test
    void ctrlCIsIgnoredOnceTheSessionHasEnded() throws Exception {
        RemoteTerminal terminal = new RemoteTerminal("xterm", OutputStream.nullOutputStream(), 80, 24);
        TerminalInput keyboard = new TerminalInput(terminal);
        terminal.close();

        assertThatNoException().isThrownBy(() -> keyboard.type(new byte[] {CTRL_C}));
    }

    @Test
    void aSessionEndsIfItWasClosedJustBeforeItStarted(@TempDir Path base) throws Exception {
        try (TestShell shell = new TestShell(base)) {
            RemoteTerminal terminal = new RemoteTerminal("xterm", new DisconnectedClient(), 80, 24);
            PrintStream out = new PrintStream(terminal.output(), true, StandardCharsets.UTF_8);
            Session session = shell.factory.create(terminal.input(), out, out, terminal, "UTF-8", () -> {});
            session.put(Session.IS_LOCAL, true);
            session.close();

            Thread running = Thread.ofPlatform().daemon().start(session);

            assertThat(running.join(TIMEOUT)).isTrue();
        }
    }
}
