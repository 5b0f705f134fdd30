package org.bowline.shell.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.bowline.api.Actor;
import org.bowline.api.audit.AuditEvent;
import org.bowline.shell.FakePairing;
import org.bowline.shell.server.TestShell;
import org.bowline.shell.server.TestShell.Ran;
import org.bowline.testkit.FakeTransports;
import org.bowline.testkit.MemoryAudit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class TransportCommandTest {
    private static final Actor LOCAL = new Actor("local", "shell");

    private final FakeTransports transports = new FakeTransports();
    private final FakePairing pairing = new FakePairing();
    private final MemoryAudit audit = new MemoryAudit(FakePairing.SELF);
    private TestShell shell;

    @BeforeEach
    void openShell(@TempDir Path base) throws Exception {
        shell = new TestShell(base);
        shell.install(TestShell.commands("link"), transports, pairing, audit);
    }

    @AfterEach
    void closeShell() throws Exception {
        shell.close();
    }

    @Test
    void showsThePreferredTransportAndTheTransportOfEachHost() throws Exception {
        assertThat(shell.run("", "link:transport").out()).isEqualTo("""
                        This host prefers tls and offers ssh and tls.
                        This host is not connected to any other host.
                        """);
        pairing.rows = List.of(FakePairing.row(FakePairing.OTHER, "beta", false, false));
        transports.inUse.put(FakePairing.OTHER, Set.of("ssh"));

        assertThat(shell.run("", "link:transport", "--no-format").out()).isEqualTo("beta\tssh\n");
        JsonNode view = new ObjectMapper()
                .readTree(shell.run("", "link:transport", "-o", "json").out());
        assertThat(view.path("preferred").asString()).isEqualTo("tls");
        assertThat(view.at("/hosts/0/host").asString()).isEqualTo(FakePairing.OTHER.value());
        assertThat(view.at("/hosts/0/transports/0").asString()).isEqualTo("ssh");
    }

    @Test
    void setsThePreferredTransportAndAuditsTheChange() throws Exception {
        Ran result = shell.run("", "link:transport", "ssh", "-o", "json");

        assertThat(result.code()).isZero();
        assertThat(new ObjectMapper().readTree(result.out()).path("preferred").asString())
                .isEqualTo("ssh");
        assertThat(transports.offered).containsExactly("ssh", "tls");
        assertThat(audit.events())
                .containsExactly(AuditEvent.done(LOCAL, "transport.prefer", "", "ssh, previously tls"));
    }

    @Test
    void aTransportThatIsNotOfferedIsRefusedWithTheFix() throws Exception {
        Ran result = shell.run("", "link:transport", "quic");

        assertThat(result.code()).isEqualTo(5);
        assertThat(result.error()).contains("etc/bowline.yaml");
        assertThat(shell.run("", "link:transport", "tls", "ssh").code()).isEqualTo(2);
        assertThat(transports.offered).containsExactly("tls", "ssh");
        assertThat(audit.events())
                .extracting(AuditEvent::outcome, AuditEvent::cause)
                .containsExactly(tuple(AuditEvent.Outcome.REFUSED, "setting-in-file"));
    }

    @Test
    void tabCompletesTheOfferedTransports() throws Exception {
        assertThat(shell.completed("link:transport s")).contains("link:transport ssh");
    }
}
