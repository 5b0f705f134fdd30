package org.bowline.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.plan.Approval;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.SettingChange;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests host-local settings, and how joining or leaving a group affects shared settings. */
class HostSettingsTest {
    private static final String HOST = "bowline.host";
    private static final String NTP = "bowline.ntp";

    @TempDir
    private Path folder;

    private final SettingsTestHost.World world = new SettingsTestHost.World();
    private SettingsTestHost leader;
    private SettingsTestHost other;

    @BeforeEach
    void start() throws IOException {
        leader = new SettingsTestHost(world, folder, "edge-1");
        other = new SettingsTestHost(world, folder, "edge-2");
    }

    @AfterEach
    void stop() {
        leader.close();
        other.close();
    }

    @Test
    void renamingAFollowerAffectsOnlyThatHost() throws IOException {
        other.follow(leader);

        other.change(HOST, "name", "Tor Süd");

        await().until(() -> other.host.facts().name().equals("Tor Süd"));
        assertThat(other.value(HOST, "name")).containsExactly("Tor Süd");
        assertThat(leader.value(HOST, "name")).containsExactly("edge-1");
        assertThat(leader.settings.journal()).isEmpty();
        assertThat(other.settings.journal())
                .singleElement()
                .extracting(SettingChange::scope)
                .isEqualTo(Setting.Scope.HOST);
        assertThat(other.setting(HOST).hosts()).hasSize(1);
    }

    @Test
    void aRenameSurvivesARestartAndCanBeReverted() throws IOException {
        other.change(HOST, "name", "gate");
        other.restart(false);
        assertThat(other.setting(HOST).revision()).isEqualTo(1);

        other.settings.revert(other.settings.journal().get(0).id(), Approval.ANY, SettingsTestHost.ANN);

        await().until(() -> other.host.facts().name().equals("edge-2"));
        assertThat(other.settings.journal()).hasSize(2);
        assertThat(folder.resolve("edge-2/settings/host.json")).exists();
    }

    @Test
    void aRenameCanBeUndoneBeforeItIsApplied() throws IOException {
        CountDownLatch taken = new CountDownLatch(1);
        other.afterNextGroupRead(() -> taken.await(1, TimeUnit.MINUTES));

        other.change(HOST, "name", "gate");
        other.change(HOST, "name", "edge-2");
        taken.countDown();

        assertThat(other.setting(HOST).revision()).isEqualTo(2);
        assertThat(other.value(HOST, "name")).containsExactly("edge-2");
    }

    @Test
    void valuesFromTheConfigurationFileAreReadOnly() {
        Setting host = other.setting(HOST);
        assertThat(host.values().get("ports")).contains("ui 5080");

        RefusedException refused =
                catchThrowableOfType(RefusedException.class, () -> other.change(HOST, "ports", "ui 1"));

        assertThat(refused.refusal()).isEqualTo(Refusal.SETTING_IN_FILE);
        assertThat(refused.detail()).contains("etc/bowline.yaml");
    }

    @Test
    void submittingTheWholeFormRecordsOnlyTheChangedField() throws IOException {
        Map<String, List<String>> values = new HashMap<>(other.setting(HOST).values());
        values.put("name", List.of("gate"));

        Setting changed = other.settings.change(HOST, values, 0, SettingsTestHost.ANN);

        assertThat(changed.revision()).isEqualTo(1);
        assertThat(other.settings.journal().get(0).fields()).hasSize(1);
    }

    @Test
    void theSettingsOfAJoiningHostAreListedAndThenReplaced() throws IOException {
        leader.change(NTP, "servers", "192.0.2.1");
        other.change(NTP, "servers", "198.51.100.1");
        other.change("bowline.tags", "tags", "paris");
        assertThat(new SettingsLinkParticipant(other.settings).overridden())
                .containsExactly("Time servers: 198.51.100.1", "Tags: paris");

        other.follow(leader);

        assertThat(other.value(NTP, "servers")).containsExactly("192.0.2.1");
        await().until(() -> !other.configurations.byPid.containsKey("bowline.tags"));
        assertThat(leader.value("bowline.tags", "tags")).isEmpty();
    }

    @Test
    void anUnlinkedHostKeepsItsSettingsExceptSecrets() throws IOException {
        leader.change(NTP, "servers", "192.0.2.1");
        leader.settings.change(
                "bowline.proxy",
                Map.of(
                        "http", List.of("http://proxy.example:3128"),
                        "user", List.of("site"),
                        "password", List.of("hunter2")),
                0,
                SettingsTestHost.ANN);
        other.restart(true);
        other.follow(leader);
        Path profile = other.system().resolve("etc/profile.d/bowline-proxy.sh");
        await().untilAsserted(() -> assertThat(profile).content().contains("site:hunter2@"));

        other.group.leave();

        await().untilAsserted(() -> assertThat(profile).content().contains("site@proxy.example"));
        await().untilAsserted(() -> assertThat(other.value(NTP, "servers")).containsExactly("192.0.2.1"));
        assertThat(other.setting("bowline.proxy").values().get("password")).isEmpty();
        assertThat(other.settings.journal())
                .allMatch(line -> line.actor().name().equals("system"));
        other.change(NTP, "servers", "198.51.100.1");
        assertThat(leader.value(NTP, "servers")).containsExactly("192.0.2.1");
    }

    @Test
    void anUnlinkInTheMiddleOfARoundLosesNothing() throws IOException {
        leader.change(NTP, "servers", "192.0.2.1");
        other.follow(leader);
        leader.awaitState(other, NTP, Setting.State.KEPT);
        other.afterNextGroupRead(() -> {
            other.group.leave();
            return null;
        });

        leader.change("bowline.tags", "tags", "paris");

        await().until(() -> other.group.view().voter());
        await().untilAsserted(() -> assertThat(other.value(NTP, "servers")).containsExactly("192.0.2.1"));
    }

    @Test
    void anUnreachableHostIsPendingUntilItReconnects() throws IOException {
        other.follow(leader);
        leader.change(NTP, "servers", "192.0.2.1");
        leader.awaitState(other, NTP, Setting.State.KEPT);
        other.close();
        world.board.reachable(other.identity.id(), false);

        leader.change(NTP, "servers", "192.0.2.2");

        assertThat(leader.on(other, NTP).state()).isEqualTo(Setting.State.PENDING);
        assertThat(leader.on(other, NTP).reason()).contains("unreachable");
        other.restart(true);
        leader.awaitState(other, NTP, Setting.State.APPLIED);
    }

    @Test
    void anAgentWithoutPrivilegesReportsThatItNeedsRootAndStaysHealthy() throws IOException {
        Files.createDirectories(other.system());
        Files.createSymbolicLink(other.system().resolve("etc"), Path.of("/proc/sys")); // not writable, even for root
        other.restart(true);
        other.follow(leader);

        leader.change(NTP, "servers", "192.0.2.1");

        leader.awaitState(other, NTP, Setting.State.KEPT);
        assertThat(leader.on(other, NTP).reason()).contains("needs root");
        assertThat(leader.on(other, NTP).fix()).contains("bowline manage-host");
        assertThat(other.settings.problem()).isEmpty();
    }

    @Test
    void fileErrorsAreReportedWithMoreThanAPath() throws IOException {
        other.follow(leader);
        other.configurations.fault = Optional.of(new AccessDeniedException("/root/.ssh"));
        leader.change(NTP, "servers", "192.0.2.1");
        leader.awaitState(other, NTP, Setting.State.FAILED);
        assertThat(leader.on(other, NTP).reason()).contains("/root/.ssh", "bowline manage-host");

        other.configurations.fault = Optional.of(new FileSystemException("/etc/x", null, "Read-only file system"));
        leader.change(NTP, "servers", "192.0.2.3");
        await().untilAsserted(() -> assertThat(leader.on(other, NTP).reason()).contains("/etc/x", "needs root"));

        other.configurations.fault = Optional.of(new NoSuchFileException("/home/ann/.ssh"));
        leader.change(NTP, "servers", "192.0.2.2");

        await().until(() -> leader.on(other, NTP).reason().endsWith("Exception: /home/ann/.ssh"));
    }

    @Test
    void aFailedSettingIsReportedAndDoesNotBlockOthers() throws IOException {
        Files.createDirectories(other.system().resolve("etc"));
        Files.writeString(other.system().resolve("etc/systemd"), "in the way");
        other.restart(true);
        other.follow(leader);

        leader.change(NTP, "servers", "192.0.2.1");
        leader.change("bowline.tags", "tags", "berlin");

        leader.awaitState(other, NTP, Setting.State.FAILED);
        assertThat(leader.on(other, NTP).reason()).isNotBlank();
        assertThat(leader.on(other, NTP).fix()).isNotBlank();
        leader.awaitState(other, "bowline.tags", Setting.State.APPLIED);
        assertThat(other.settings.problem()).isPresent();
        assertThat(leader.settings.problem()).isEmpty();
    }
}
