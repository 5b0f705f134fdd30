package org.bowline.shell.diag;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.bowline.shell.FakePairing;
import org.bowline.shell.server.TestShell;
import org.bowline.testkit.FakeDiagnostics;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MonitoringCommandsTest {
    private static final List<Class<?>> COMMANDS = TestShell.commands("diag");

    @TempDir
    private Path base;

    @AutoClose
    private TestShell shell;

    @BeforeEach
    void openShell() throws Exception {
        FakePairing pairing = new FakePairing();
        pairing.rows = List.of(FakePairing.row(FakePairing.OTHER, "beta", false, false));
        shell = new TestShell(base);
        shell.install(COMMANDS, pairing, new TestIdentity(), new FakeDiagnostics());
    }

    @Test
    void logsAreThoseOfTheNamedHost() throws Exception {
        assertThat(shell.run("", "diag:logs", "beta", "-n", "7").out())
                .isEqualTo("7 lines of " + FakePairing.OTHER.value() + "\n");
        assertThat(shell.run("", "diag:logs", "gamma").code()).isEqualTo(4);
        assertThat(shell.run("", "diag:logs", "-n", "1001").code()).isEqualTo(2);
    }

    @Test
    void aSupportBundleIsListedAndConfirmedFirst() throws Exception {
        Path file = base.resolve("support.zip");

        assertThat(shell.run("", "diag:support", "--all", "--dry-run").out())
                .contains("Hosts: alpha", "Left out: beta is unreachable", "bowline.log", "Secrets are taken out.");
        assertThat(shell.run("", "diag:support", "-o", file.toString()).error()).contains("bowline.log", "-y");
        assertThat(file).doesNotExist();
    }

    @Test
    void aSupportBundleThatMissesAHostIsWrittenAndPartlyDone() throws Exception {
        Path file = base.resolve("support.zip");

        TestShell.Ran ran = shell.run("", "diag:support", "--all", "-y", "-o", file.toString());

        assertThat(ran.code()).isEqualTo(9);
        assertThat(ran.error()).contains("It is not complete: beta is unreachable");
        assertThat(file).hasContent(FakeDiagnostics.ARCHIVE);
        assertThat(shell.run("", "diag:support", "-y", "-o", file.toString()).error())
                .contains("exists");
    }

    @Test
    void standardOutputIsTheArchiveAlone() throws Exception {
        TestShell.Ran ran = shell.run("", "diag:support", "-y");

        assertThat(ran.code()).isZero();
        assertThat(ran.out()).isEqualTo(FakeDiagnostics.ARCHIVE);
    }
}
