package org.bowline.shell.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.bowline.api.audit.AuditEvent;
import org.bowline.base.shell.ShellFrame;
import org.bowline.shell.FakePairing;
import org.bowline.shell.link.TokenCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientConnectionTest {
    private static final int CLIENTS = 20;

    /** Returns once the client's slot is free. */
    private static void sendAndDisconnect(TestShell shell, String command) throws IOException {
        String json = """
                {"term": "xterm", "input": false, "output": false, "cwd": "/tmp", "command": ["%s"]}
                """.formatted(command);
        ByteArrayOutputStream hello = new ByteArrayOutputStream();
        ShellFrame.of(ShellFrame.HELLO, json).write(Channels.newChannel(hello));
        InputStream in = new ByteArrayInputStream(hello.toByteArray());
        shell.server.serve(in, OutputStream.nullOutputStream(), "script", "script", "admin", "192.0.2.1");
    }

    @Test
    void aDisconnectEndsTheWaitForAMissingCommand(@TempDir Path base) throws Exception {
        try (TestShell shell = new TestShell(base)) {
            shell.stopServer();
            shell.open(Duration.ofDays(1));

            assertTimeoutPreemptively(Duration.ofMinutes(1), () -> sendAndDisconnect(shell, "no:such"));
        }
    }

    /** A session's last step before its command is the audit entry. */
    @Test
    void aClientThatDisconnectsAtOnceKeepsItsSlotUntilItsSessionHasStarted(@TempDir Path base) throws Exception {
        try (TestShell shell = new TestShell(base)) {
            shell.install(List.of(TokenCommand.class), new FakePairing());

            for (int count = 1; count <= CLIENTS; count++) {
                sendAndDisconnect(shell, "link:token");

                assertThat(shell.audit.events())
                        .extracting(AuditEvent::action)
                        .filteredOn("shell.run"::equals)
                        .hasSize(count);
            }
        }
    }
}
