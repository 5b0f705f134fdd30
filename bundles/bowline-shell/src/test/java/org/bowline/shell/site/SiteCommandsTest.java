package org.bowline.shell.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.identity.HostId;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.Setting.HostStatus;
import org.bowline.api.settings.Setting.State;
import org.bowline.api.settings.SettingChange;
import org.bowline.shell.FakePairing;
import org.bowline.shell.server.TestShell;
import org.bowline.shell.server.TestShell.Ran;
import org.bowline.testkit.MemorySettings;
import org.bowline.testkit.TestRows;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

class SiteCommandsTest {
    private static final List<Class<?>> COMMANDS = TestShell.commands("site", "setting");

    private final MemorySettings settings = new MemorySettings();
    private TestShell shell;

    @BeforeEach
    void openShell(@TempDir Path base) throws Exception {
        shell = new TestShell(base);
        shell.install(COMMANDS, settings);
    }

    @AfterEach
    void closeShell() throws Exception {
        shell.close();
    }

    private List<String> servers() {
        return settings.all().get(0).values().getOrDefault("servers", List.of());
    }

    @Test
    void getListsAllSettingsOrShowsOneWithItsStateOnEachHost() throws Exception {
        assertThat(shell.run("", "setting:get").out()).isEqualTo("""
                        SETTING       SCOPE       VALUES       HOSTS
                        bowline.ntp   whole site               1 of 2 applied
                        bowline.log   whole site  level=info   1 of 2 applied
                        bowline.host  this host   name=edge-1  1 of 1 applied
                        """);
        assertThat(shell.run("", "setting:get", "bowline.ntp").out())
                .contains("Time servers, whole site, revision 0")
                .contains("edge-2 failed: disk full Free some space.");
        Ran json = shell.run("", "setting:get", "bowline.ntp", "-o", "json");
        assertThat(new ObjectMapper().readTree(json.out()).path("scope").asString())
                .isEqualTo("site");
        assertThat(shell.run("", "setting:get", "none").code()).isEqualTo(4);
    }

    @Test
    void aSingleSettingIsShownInTheRequestedFormat() throws Exception {
        assertThat(shell.run("", "setting:get", "bowline.log", "-o", "csv").out())
                .startsWith("setting,scope,values,")
                .contains("\nbowline.log,whole site,level=info,");
        assertThat(shell.run("", "setting:get", "bowline.log", "-o", "jsno").code())
                .isEqualTo(2);
    }

    @Test
    void setShowsTheDifferenceAndAppliesItOnceConfirmed() throws Exception {
        String[] line = {"setting:set", "bowline.ntp", "servers=192.0.2.1,192.0.2.2"};

        Ran dry = shell.run("", line[0], line[1], line[2], "--dry-run");
        assertThat(dry.out()).isEqualTo("""
                        Change Time servers
                        servers: 192.0.2.1,192.0.2.2
                        """);
        assertThat(shell.run("", line).code())
                .as("exit code without confirmation")
                .isEqualTo(2);
        assertThat(servers()).isEmpty();

        assertThat(shell.run("", line[0], line[1], line[2], "-y", "--no-wait").code())
                .isZero();
        assertThat(servers()).containsExactly("192.0.2.1", "192.0.2.2");
        assertThat(settings.journal()).extracting(SettingChange::id).containsExactly("1");

        shell.run("", line[0], line[1], "servers=", "-y");
        assertThat(servers()).isEmpty();
    }

    @Test
    void aValueCanComeFromAFileOrAPrompt(@TempDir Path files) throws Exception {
        Path text = Files.writeString(files.resolve("names"), "from, a\n\nfile\n");

        shell.run("", "setting:set", "bowline.ntp", "servers=@" + text, "-y", "--no-wait");
        assertThat(servers()).containsExactly("from, a", "file");

        Path picture = Files.write(files.resolve("picture"), new byte[] {(byte) 0xff, 0});
        for (String wrong : List.of(picture.toString(), files.toString(), "none")) {
            Ran result = shell.run("", "setting:set", "bowline.ntp", "servers=@" + wrong, "-y", "--no-wait");
            assertThat(result.code()).as(wrong).isEqualTo(2);
            assertThat(result.error()).contains(wrong);
        }

        shell.run("typed\n", "setting:set", "bowline.ntp", "servers=-", "-y", "--no-wait");
        assertThat(servers()).containsExactly("typed");
    }

    @Test
    void anEmptyPipeOrFileDoesNotResetAValue(@TempDir Path files) throws Exception {
        shell.run("", "setting:set", "bowline.ntp", "servers=192.0.2.1", "-y", "--no-wait");
        Path empty = Files.writeString(files.resolve("empty"), "\n");

        for (String value : List.of("-", "@" + empty)) {
            Ran result = shell.run("", "setting:set", "bowline.ntp", "servers=" + value, "-y", "--no-wait");
            assertThat(result.code()).as(value).isEqualTo(2);
            assertThat(result.error()).contains("servers is empty", "servers=");
        }

        assertThat(servers()).containsExactly("192.0.2.1");
    }

    @Test
    void invalidOrRefusedChangesSetTheExitCode() throws Exception {
        assertThat(shell.run("", "setting:set", "bowline.ntp").code()).isEqualTo(2);
        assertThat(shell.run("", "setting:set", "bowline.ntp", "servers", "-y", "--no-wait")
                        .code())
                .isEqualTo(2);
        assertThat(shell.run("", "setting:set", "bowline.ntp", "x=1", "-y", "--no-wait")
                        .code())
                .isEqualTo(2);
        settings.closed = Optional.of(new Reason(Refusal.USE_THE_LEADER, "Use edge-1"));

        Ran refused = shell.run("", "setting:set", "bowline.ntp", "servers=a", "-y", "--no-wait");

        assertThat(refused.code()).isEqualTo(5);
        assertThat(refused.error()).contains("Use edge-1");
    }

    @Test
    void setWaitsForAReachableHostButNotForAnUnreachableOne() throws Exception {
        HostId other = new HostId("b".repeat(HostId.LENGTH));
        settings.secondHost = new Setting.HostStatus(other, "edge-2", Setting.State.PENDING, "Not applied yet.", "");
        FakePairing pairing = new FakePairing();
        shell.install(List.of(), pairing);
        String[] line = {"setting:set", "bowline.ntp", "servers=a", "-y", "--wait", "1"};

        pairing.rows = List.of(FakePairing.row(other, "edge-2", false, false));
        assertThat(shell.run("", line).code()).isEqualTo(8);

        pairing.rows = List.of(TestRows.withHealth(pairing.rows.get(0), "unreachable", ""));
        line[2] = "servers=b";
        Ran partly = shell.run("", line);
        assertThat(partly.code()).isEqualTo(9);
        assertThat(partly.error()).contains("edge-2");
    }

    @Test
    void waitReportsTheHostsThatFailedToApplyTheChange() throws Exception {
        Ran set = shell.run("", "setting:set", "bowline.ntp", "servers=a", "-y");

        assertThat(set.code()).isEqualTo(9);
        assertThat(set.error()).contains("edge-2: disk full Free some space.");
    }

    @Test
    void historyListsChangesAndRevertUndoesOne() throws Exception {
        settings.change("bowline.ntp", Map.of("servers", List.of("192.0.2.1")), 0, new Actor("ann", "rest"));

        assertThat(shell.run("", "setting:get", "--history", "-c", "id,setting,change,by,on")
                        .out())
                .isEqualTo("""
                        ID  SETTING      CHANGE                         BY   ON
                        1   bowline.ntp  servers: default -> 192.0.2.1  ann  edge-1
                        """);
        assertThat(shell.run("", "setting:get", "--history", "-c", "hosts", "--no-format")
                        .out())
                .isEqualTo("applied 1, failed 1\n");
        assertThat(shell.run("", "setting:revert", "1", "-y", "--no-wait").code())
                .isZero();
        assertThat(servers()).isEmpty();
        assertThat(shell.run("", "setting:revert", "7", "-y", "--no-wait").code())
                .isEqualTo(4);
    }

    @Test
    void tabCompletesSettingsAndTheirFields() throws Exception {
        assertThat(shell.completed("setting:get bowline.n")).contains("bowline.ntp");
        assertThat(shell.completed("setting:set bowline.ntp ser")).contains("servers=");
    }

    @Test
    void aSettingThatNoHostAppliesIsNotReportedAsSuccess() throws Exception {
        HostId id = new HostId("a".repeat(HostId.LENGTH));
        HostStatus first = new HostStatus(id, "edge-1", State.KEPT, "Not allowed.", "Allow it.");
        HostStatus second = new HostStatus(id, "edge-2", State.KEPT, "Not allowed.", "Allow it.");
        settings.notApplied = List.of(first, second);

        Ran plan = shell.run("", "setting:set", "bowline.ntp", "servers=a", "--dry-run");
        assertThat(plan.code()).isZero();
        assertThat(plan.out()).contains("Warning: Not applied on edge-1");
        assertThat(shell.run("", "setting:set", "bowline.ntp", "servers=a", "-y", "--no-wait")
                        .code())
                .isEqualTo(9);
        assertThat(servers()).containsExactly("a");

        settings.notApplied = List.of(second);
        assertThat(shell.run("", "setting:set", "bowline.ntp", "servers=b", "-y", "--no-wait")
                        .code())
                .isZero();
    }
}
