package org.bowline.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.SettingChange;
import org.bowline.api.settings.Settings;
import org.bowline.api.settings.StaleSettingException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests changing shared settings on a leader, replicating them, and preventing lost updates. */
class GroupSettingsTest {
    private static final String NTP = "bowline.ntp";
    private static final String PROXY = "bowline.proxy";

    @TempDir
    private Path folder;

    private final SettingsTestHost.World world = new SettingsTestHost.World();
    private SettingsTestHost leader;
    private SettingsTestHost follower;

    @BeforeEach
    void link() throws IOException {
        leader = new SettingsTestHost(world, folder, "edge-1");
        follower = new SettingsTestHost(world, folder, "edge-2");
        follower.follow(leader);
    }

    @AfterEach
    void stop() {
        leader.close();
        follower.close();
    }

    private static RefusedException refused(ThrowingCallable act) {
        return catchThrowableOfType(RefusedException.class, act);
    }

    @Test
    void aChangeOnTheLeaderIsAppliedAndReportedByEveryHost() throws IOException {
        leader.change("bowline.tags", "tags", "berlin", "line=4");

        assertThat(follower.value("bowline.tags", "tags")).containsExactly("berlin", "line=4");
        leader.awaitState(follower, "bowline.tags", Setting.State.APPLIED);
        follower.awaitState(leader, "bowline.tags", Setting.State.APPLIED);
        assertThat(follower.configurations.byPid.get("bowline.tags"))
                .containsEntry("tags", new String[] {"berlin", "line=4"});
    }

    @Test
    void aFollowerRefusesSharedChangesAndNamesTheLeader() {
        RefusedException refused = refused(() -> follower.change(NTP, "servers", "192.0.2.1"));

        assertThat(refused.refusal()).isEqualTo(Refusal.USE_THE_LEADER);
        assertThat(refused.detail()).contains("edge-1");
        assertThat(follower.setting(NTP).cannotChange()).isPresent();
        assertThat(leader.setting(NTP).cannotChange()).isEmpty();
        assertThat(follower.audit.events())
                .extracting(AuditEvent::action, AuditEvent::cause)
                .containsExactly(tuple("settings.change", "use-the-leader"));
    }

    @Test
    void settingsAreReadOnlyWithoutAQuorum() throws IOException {
        leader.group.setDesiredVoters(Set.of(leader.identity.id(), follower.identity.id()));
        leader.group.loseLeader(Optional.of(Duration.ofSeconds(42)));

        assertThat(leader.setting(NTP).cannotChange().orElseThrow().refusal()).isEqualTo(Refusal.MAJORITY_LOST);
        assertThat(refused(() -> leader.change(NTP, "servers", "192.0.2.1")).detail())
                .matches("edge-2 has been unreachable since \\d\\d:\\d\\d UTC");
    }

    @Test
    void aStaleEditIsRefusedWithBothVersions() throws IOException {
        long read = leader.setting(NTP).revision();
        leader.change(NTP, "servers", "192.0.2.1");

        StaleSettingException stale = catchThrowableOfType(
                StaleSettingException.class,
                () -> leader.settings.change(NTP, Map.of("servers", List.of("192.0.2.9")), read, SettingsTestHost.ANN));

        assertThat(stale.refusal()).isEqualTo(Refusal.STALE_REVISION);
        assertThat(stale.current().values()).containsEntry("servers", List.of("192.0.2.1"));
        assertThat(stale.requested()).containsEntry("servers", List.of("192.0.2.9"));
        assertThat(leader.value(NTP, "servers")).containsExactly("192.0.2.1");
    }

    @Test
    void anInvalidValueOrFieldIsRefusedAndChangesNothing() {
        for (ThrowingCallable wrong : List.<ThrowingCallable>of(
                () -> leader.change(NTP, "servers", "not a host"),
                () -> leader.change(NTP, "serverz", "192.0.2.1"),
                () -> leader.change("bowline.log", "level", "loud"),
                () -> leader.change("bowline.log", "level", "info", "warn"),
                () -> leader.change("bowline.banner", "text", "a\u001b[31mb"))) {
            assertThat(refused(wrong).refusal()).isEqualTo(Refusal.SETTING_INVALID);
        }
        assertThat(refused(() -> leader.settings.plan("bowline.none", Map.of())).refusal())
                .isEqualTo(Refusal.SETTING_UNKNOWN);
        assertThat(leader.settings.journal()).isEmpty();
    }

    @Test
    void aSecretIsNeverRevealedAndSubmittingTheMaskKeepsIt() throws IOException {
        Map<String, List<String>> values = Map.of(
                "http", List.of("http://proxy.example:3128"),
                "user", List.of("site"),
                "password", List.of("hunter2"));
        Setting set = leader.settings.change(PROXY, values, 0, SettingsTestHost.ANN);
        assertThat(set.values()).containsEntry("password", List.of(Settings.MASK));

        leader.settings.change(PROXY, set.values(), set.revision(), SettingsTestHost.ANN);
        leader.change(PROXY, "user", "other");
        leader.change("bowline.proxy", "password", Settings.MASK);

        assertThat(leader.settings.journal()).hasSize(2);
        assertThat(leader.settings.all().toString() + leader.settings.journal() + leader.audit.events())
                .doesNotContain("hunter2");
        assertThat(leader.configurations.byPid.toString()).doesNotContain("hunter2");
        assertThat(leader.group.slice("settings", Object.class).all().toString())
                .doesNotContain("hunter2");
        assertThat(leader.group.slice(Settings.SECRETS, Object.class).all()).hasSize(1);
    }

    @Test
    void aRevertRestoresThePreviousSecret() throws IOException {
        leader.change(PROXY, "http", "http://proxy.example:3128");
        leader.settings.change(
                PROXY,
                Map.of("user", List.of("site"), "password", List.of("first")),
                Settings.ANY_REVISION,
                SettingsTestHost.ANN);
        leader.change(PROXY, "password", "second");
        leader.restart(true);
        Path profile = leader.system().resolve("etc/profile.d/bowline-proxy.sh");
        await().untilAsserted(() -> assertThat(profile).content().contains("site:second@"));

        leader.settings.revert(leader.settings.journal().get(0).id(), Approval.ANY, SettingsTestHost.ANN);

        await().untilAsserted(() -> assertThat(profile).content().contains("site:first@"));
        assertThat(leader.settings.journal())
                .hasSize(4)
                .first()
                .extracting(SettingChange::pid)
                .isEqualTo(PROXY);
    }

    @Test
    void aRevertThatConflictsWithOtherFieldsIsRefused() throws IOException {
        leader.settings.change(
                PROXY,
                Map.of("http", List.of("http://proxy.example:3128"), "user", List.of("site")),
                Settings.ANY_REVISION,
                SettingsTestHost.ANN);
        String first = leader.settings.journal().get(0).id();
        leader.change(PROXY, "password", "hunter2");

        assertThat(refused(() -> leader.settings.revert(first, Approval.ANY, SettingsTestHost.ANN))
                        .refusal())
                .isEqualTo(Refusal.SETTING_INVALID);
        assertThat(leader.settings.planRevert(first).refused()).isPresent();
        assertThat(leader.value(PROXY, "user")).containsExactly("site");
    }

    @Test
    void aSupersededChangeCannotBeReverted() throws IOException {
        leader.change(NTP, "servers", "192.0.2.1");
        String first = leader.settings.journal().get(0).id();
        leader.change(NTP, "servers", "192.0.2.2");

        assertThat(refused(() -> leader.settings.revert(first, Approval.ANY, SettingsTestHost.ANN))
                        .refusal())
                .isEqualTo(Refusal.STALE_REVISION);
        assertThat(leader.settings.planRevert(first).refused()).isPresent();
        assertThat(leader.settings.journal())
                .extracting(change -> change.cannotRevert().isPresent())
                .containsExactly(false, true);
        assertThat(leader.value(NTP, "servers")).containsExactly("192.0.2.2");
    }

    @Test
    void aPlanListsChangesAndHostsWithoutChangingAnything() throws IOException {
        Plan plan = leader.settings.plan(NTP, Map.of("servers", List.of("192.0.2.1", "ntp.example")));

        assertThat(plan.changes())
                .map(Plan.Change::what)
                .containsExactly("default -> 192.0.2.1, ntp.example", "edge-1, edge-2");
        assertThat(follower.settings.plan(NTP, Map.of()).refused()).isPresent();
        assertThat(leader.setting(NTP).revision()).isZero();
    }

    @Test
    void aFingerprintRevealsNoSecretButDetectsThatItWasChanged() throws IOException {
        Map<String, List<String>> first =
                Map.of("http", List.of("http://proxy.example"), "user", List.of("site"), "password", List.of("one"));
        leader.settings.change(PROXY, first, Settings.ANY_REVISION, SettingsTestHost.ANN);
        Map<String, List<String>> mine = Map.of("password", List.of("two"));
        // The warning changes until both hosts have published their reports.
        await().untilAsserted(() -> assertThat(leader.settings.plan(PROXY, mine).warnings())
                .singleElement()
                .asString()
                .contains("any host"));
        Plan shown = leader.settings.plan(PROXY, mine);
        assertThat(leader.settings.plan(PROXY, Map.of("password", List.of("guess"))))
                .isEqualTo(shown);

        leader.change(PROXY, "password", "three");

        RefusedException refused = refused(() ->
                leader.settings.change(PROXY, mine, Settings.ANY_REVISION, Approval.of(shown), SettingsTestHost.ANN));
        assertThat(refused.refusal()).isEqualTo(Refusal.PLAN_CHANGED);
        assertThat(leader.settings.effective(PROXY)).containsEntry("password", List.of("three"));
    }

    @Test
    void aSystemSettingIsAppliedNowhereUntilAHostMayApplyIt() throws IOException {
        leader.change(NTP, "servers", "192.0.2.1");
        await().until(() -> leader.settings.isAppliedNowhere(NTP));

        leader.restart(true);

        await().until(() -> !leader.settings.isAppliedNowhere(NTP));
    }

    @Test
    void aPlanListsTheHostsThatWillNotApplyASystemSetting() throws IOException {
        Map<String, List<String>> servers = Map.of("servers", List.of("192.0.2.1"));
        leader.restart(true);

        await().untilAsserted(
                        () -> assertThat(leader.settings.plan(NTP, servers).warnings())
                                .singleElement()
                                .asString()
                                .contains("applied on edge-2.", "bowline manage-host"));
        assertThat(leader.settings
                        .plan("bowline.tags", Map.of("tags", List.of("a")))
                        .warnings())
                .isEmpty();
        assertThat(leader.settings.plan(NTP, Map.of("servers", List.of())).warnings())
                .isEmpty();
    }

    @Test
    void theJournalKeepsTheLastFiveHundred() throws IOException {
        var journal = leader.group.slice("settings-journal", Object.class);
        Map<String, Object> old = Map.of("pid", "bowline.tags", "differences", List.of());
        leader.group.commit(Commit.of(
                SettingsTestHost.ANN,
                IntStream.rangeClosed(1, 500)
                        .mapToObj(number -> journal.put("%010d".formatted(number), old))
                        .toArray(Change[]::new)));

        leader.change("bowline.tags", "tags", "berlin");

        assertThat(leader.settings.journal()).hasSize(500);
        assertThat(leader.settings.journal().get(0).id()).isEqualTo("501");
        assertThat(leader.settings.journal().get(499).id()).isEqualTo("2");
    }

    @Test
    void theLogLevelIsAppliedAndCanBeReset() throws IOException {
        leader.change("bowline.log", "level", "debug");
        await().until(() -> follower.level().equals("DEBUG"));

        leader.change("bowline.log", "level");

        await().until(() -> follower.level().equals("INFO"));
        assertThat(leader.value("bowline.log", "level")).containsExactly("info");
    }
}
