package org.bowline.monitoring.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.bowline.api.identity.HostId;
import org.bowline.api.monitoring.Alerts;
import org.bowline.api.monitoring.HealthChecks;
import org.bowline.api.monitoring.HealthChecks.CheckResult;
import org.bowline.testkit.CommandRunner;
import org.bowline.testkit.CommandRunner.Ran;
import org.bowline.testkit.FakeDiagnostics;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MonitoringCommandsTest {
    private static final HostId BETA = new HostId("b".repeat(HostId.LENGTH));

    private final HealthChecks checks =
            tags -> List.of(new CheckResult(tags, List.of(), tags.equals("disk"), "Off", "Set it."));
    private final Alerts alerts = actor -> List.of(new Alerts.Delivery("webhook", false, "Connection refused"));
    private final CommandRunner shell = new CommandRunner(
            List.of(AgentLogsCommand.class, SupportCommand.class, HealthCommand.class, TestAlertCommand.class),
            CommandRunner.pairingWith(BETA, "beta"),
            new TestIdentity(),
            new FakeDiagnostics(),
            checks,
            alerts);

    @TempDir
    private Path base;

    @Test
    void aFailedCheckOrAlertIsReportedAndPartlyDone() throws Exception {
        Ran health = shell.run("diag:health", "--tags", "clock");
        Ran alert = shell.run("diag:test-alert");

        assertThat(health.code()).isEqualTo(9);
        assertThat(health.out()).contains("clock", "Off. Set it.");
        assertThat(shell.run("diag:health", "--tags", "disk").code()).isZero();
        assertThat(alert.code()).isEqualTo(9);
        assertThat(alert.out()).contains("Connection refused");
    }

    @Test
    void logsAreThoseOfTheNamedHost() throws Exception {
        assertThat(shell.run("diag:logs", "beta", "-n", "7").out()).isEqualTo("7 lines of " + BETA.value() + "\n");
        assertThat(shell.run("diag:logs", "gamma").code()).isEqualTo(4);
        assertThat(shell.run("diag:logs", "-n", "1001").code()).isEqualTo(2);
    }

    @Test
    void aSupportBundleIsListedAndConfirmedFirst() throws Exception {
        Path file = base.resolve("support.zip");

        assertThat(shell.run("diag:support", "--all", "--dry-run").out())
                .contains("Hosts: alpha", "Left out: beta is unreachable", "bowline.log", "Secrets are taken out.");
        assertThat(shell.run("diag:support", "-o", file.toString()).error()).contains("bowline.log", "-y");
        assertThat(file).doesNotExist();
    }

    @Test
    void aSupportBundleThatMissesAHostIsWrittenAndPartlyDone() throws Exception {
        Path file = base.resolve("support.zip");

        Ran ran = shell.run("diag:support", "--all", "-y", "-o", file.toString());

        assertThat(ran.code()).isEqualTo(9);
        assertThat(ran.error()).contains("It is not complete: beta is unreachable");
        assertThat(file).hasContent(FakeDiagnostics.ARCHIVE);
        assertThat(shell.run("diag:support", "-y", "-o", file.toString()).error())
                .contains("exists");
    }

    @Test
    void standardOutputIsTheArchiveAlone() throws Exception {
        Ran ran = shell.run("diag:support", "-y");

        assertThat(ran.code()).isZero();
        assertThat(ran.out()).isEqualTo(FakeDiagnostics.ARCHIVE);
    }
}
