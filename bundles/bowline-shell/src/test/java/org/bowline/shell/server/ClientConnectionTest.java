package org.bowline.shell.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.List;
import org.bowline.api.audit.AuditEvent;
import org.bowline.base.shell.ShellFrame;
import org.bowline.shell.FakePairing;
import org.bowline.shell.link.TokenCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientConnectionTest {
    private static final int CLIENTS = 20;

    /** A session's last step before its command is the audit entry. */
    @Test
    void aClientThatDisconnectsAtOnceKeepsItsSlotUntilItsSessionHasStarted(@TempDir Path base) throws Exception {
        ByteArrayOutputStream hello = new ByteArrayOutputStream();
        ShellFrame.of(ShellFrame.HELLO, """
                {"term": "xterm", "input": false, "output": false, "cwd": "/tmp", "command": ["link:token"]}
                """).write(Channels.newChannel(hello));
        try (TestShell shell = new TestShell(base)) {
            shell.install(List.of(TokenCommand.class), new FakePairing());

            for (int count = 1; count <= CLIENTS; count++) {
                InputStream in = new ByteArrayInputStream(hello.toByteArray());
                shell.server.serve(in, OutputStream.nullOutputStream(), "script", "script", "admin", "192.0.2.1");

                assertThat(shell.audit.events())
                        .extracting(AuditEvent::action)
                        .filteredOn("shell.run"::equals)
                        .hasSize(count);
            }
        }
    }
}
