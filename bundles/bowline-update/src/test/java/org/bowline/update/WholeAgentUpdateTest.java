package org.bowline.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bowline.update.Fleet.ADMIN;
import static org.bowline.update.Fleet.BUILT_IN;
import static org.bowline.update.Fleet.soon;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView.State;
import org.bowline.testkit.PlanLines;
import org.bowline.update.plan.InstalledAgent;
import org.bowline.update.release.ReleaseBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests releases that contain a whole agent, using the complete update module. The tests simulate the launcher. */
class WholeAgentUpdateTest {
    private static final String[] NEXT = {
        "bowline-audit/0.2.0",
        "bowline-content/0.2.0",
        "bowline-group/0.2.0",
        "bowline-installer/0.2.0",
        "bowline-local-ui/0.2.0"
    };
    private static final String AS_NEXT = BUILT_IN.replace("0.1.0", "0.2.0");

    @TempDir
    Path base;

    private Fleet fleet;

    @BeforeEach
    void begin() {
        fleet = new Fleet(base);
    }

    @AfterEach
    void end() {
        fleet.close();
    }

    private static ReleaseBuilder agent() {
        return new ReleaseBuilder("0.2.0", 2).agent("0.2.0", NEXT);
    }

    @Test
    void anAgentIsStagedAndStartedFromItsOwnDirectory() throws Exception {
        Fleet.Node host = fleet.host("edge-1");
        Digest release = fleet.share(agent());

        Plan plan = host.updates().plan(release);
        host.updates().start(release, 0, ADMIN);
        Properties order = awaitOrder(host, 1);

        assertThat(PlanLines.of(plan, "")).contains("Grade: cold");
        assertThat(PlanLines.of(plan, "Modules")).containsExactly("bowline-agent: 0.1.0 -> 0.2.0, cold");
        assertThat(order)
                .containsEntry("home", "0.2.0")
                .containsEntry("trial.seconds", "90")
                .containsEntry("verdict.seconds", "45")
                .containsEntry("features", AS_NEXT)
                .containsEntry("repositories", "");
        Path script = host.releases.resolve("0.2.0/home/bin/bowline-jvm");
        assertThat(script).isExecutable();
        assertThat(host.releases.resolve("0.2.0/home/etc/org.apache.karaf.features.cfg"))
                .isRegularFile();

        startsFrom(host, "0.2.0");

        host.awaitRollout(State.DONE);
        assertThat(host.view().wanted()).containsEntry("bowline-agent", "0.2.0");
        assertThat(host.view().hosts().get(0).product()).isEqualTo("0.2.0");
        assertThat(host.recorded()).containsExactly("update.start done", "update.install done");
        assertThat(host.updates().plan(release).refused())
                .as("the release can be rolled out again for a host on which it failed")
                .isEmpty();
    }

    @Test
    void aRolledBackAgentIsReportedAndNotRetried() throws Exception {
        List<Fleet.Node> all = fleet.group("edge-1", "edge-2", "edge-3");
        Fleet.Node canary = all.get(1);
        awaitReports(all.get(0));
        all.get(0).updates().start(fleet.share(agent()), 0, ADMIN);
        awaitOrder(canary, 1);

        canary.installer.comeBack("it ended 2 times before it was known to be well");
        canary.restart();

        all.get(0).awaitRollout(State.ENDED);
        assertThat(all.get(0).rollout().reason().orElse("")).contains("it ended 2 times");
        assertThat(all.get(0).lane(canary).state()).isEqualTo(HostRollout.State.RETURNED);
        soon(() -> assertThat(canary.view().hosts())
                .allMatch(host -> host.upToDate().orElse(false)));
        assertThat(canary.installer.orders()).hasSize(1);
        assertThat(all.get(2).installer.orders()).isEmpty();
    }

    @Test
    void aRolledBackAgentIsDeletedByTheNextRollout() throws Exception {
        Fleet.Node host = fleet.host("edge-1");
        host.updates().start(fleet.share(agent()), 0, ADMIN);
        awaitOrder(host, 1);
        host.installer.comeBack("it ended");
        host.awaitRollout(State.ENDED);

        host.updates().start(fleet.share(new ReleaseBuilder("0.2.1", 3).agent("0.2.1", NEXT)), 0, ADMIN);

        assertThat(awaitOrder(host, 2)).containsEntry("home", "0.2.1");
        assertThat(host.releases).isDirectoryNotContaining("glob:**/0.2.0");
    }

    @Test
    void hostsAreUpdatedOneAtATime() throws Exception {
        List<Fleet.Node> all = fleet.group("edge-1", "edge-2", "edge-3", "edge-4");
        awaitReports(all.get(0));
        all.get(0).updates().start(fleet.share(agent()), 0, ADMIN);
        awaitOrder(all.get(1), 1);
        startsFrom(all.get(1), "0.2.0");

        awaitOrder(all.get(2), 1);
        assertThat(all.get(3).installer.orders()).isEmpty();
        startsFrom(all.get(2), "0.2.0");

        awaitOrder(all.get(3), 1);
        startsFrom(all.get(3), "0.2.0");
        awaitOrder(all.get(0), 1);
        startsFrom(all.get(0), "0.2.0");
        all.get(0).awaitRollout(State.DONE);
    }

    @Test
    void aLeaderLinkedDuringTheRolloutIsAddedToIt() throws Exception {
        List<Fleet.Node> all = new ArrayList<>(fleet.group("edge-1", "edge-2"));
        awaitReports(all.get(0));
        byte[] release = agent().signed(fleet.publisher);
        all.get(0).updates().start(fleet.share(release), 0, ADMIN);
        awaitOrder(all.get(1), 1);

        for (String name : List.of("edge-3", "edge-4")) {
            Fleet.Node late = fleet.host(name);
            fleet.share(release);
            late.follow(all.get(0));
            all.add(late);
        }
        all.get(0)
                .group
                .setDesiredVoters(Stream.of(0, 2, 3)
                        .map(one -> all.get(one).identity.id())
                        .collect(Collectors.toSet()));
        soon(() -> assertThat(all.get(0).rollout().lanes()).hasSize(4));
        for (int turn : new int[] {1, 0, 2, 3}) {
            awaitOrder(all.get(turn), 1);
            assertThat(all.subList(Math.max(2, turn + 1), 4))
                    .allMatch(node -> node.installer.orders().isEmpty());
            startsFrom(all.get(turn), "0.2.0");
        }

        all.get(0).awaitRollout(State.DONE);
    }

    @Test
    void anUpdatedHostDoesNotShowTheReleaseAsRefused() throws Exception {
        List<Fleet.Node> all = fleet.group("edge-1", "edge-2");
        awaitReports(all.get(0));
        all.get(0).updates().start(fleet.share(agent()), 0, ADMIN);
        awaitOrder(all.get(1), 1);

        startsFrom(all.get(1), "0.2.0");

        soon(() -> assertThat(all.get(1).view().releases()).hasSize(1));
        all.get(0).assertRollout(State.RUNNING);
        assertThat(all.get(1).view().releases().get(0).refused()).isEmpty();
    }

    @Test
    void theNewAgentSupersedesOlderModulesButKeepsNewerOnesAndPlugIns() throws Exception {
        Fleet.Node host = fleet.host("edge-1");
        rollOut(host, new ReleaseBuilder("0.1.1", 1).module("bowline-content", "0.1.1"));
        rollOut(host, new ReleaseBuilder("0.1.2", 2).module("bowline-audit", "0.2.1"));
        rollOut(host, new ReleaseBuilder("0.1.3", 3).module("acme-plugin", "1.0.0"));

        host.updates().start(fleet.share(new ReleaseBuilder("0.2.0", 4).agent("0.2.0", NEXT)), 0, ADMIN);

        assertThat(awaitOrder(host, 4).getProperty("features"))
                .isEqualTo("acme-plugin/1.0.0 " + AS_NEXT.replace("bowline-audit/0.2.0", "bowline-audit/0.2.1"));
        startsFrom(host, "0.2.0");
        host.awaitRollout(State.DONE);
        assertThat(host.view().wanted()).containsOnlyKeys("acme-plugin", "bowline-agent", "bowline-audit");
    }

    @Test
    void aRollbackReturnsToTheOperatorsInstallation() throws Exception {
        Fleet.Node host = fleet.host("edge-1");
        writeOwnHome("edge-1", "0.1.0");
        host.updates().start(fleet.share(agent()), 0, ADMIN);
        awaitOrder(host, 1);
        startsFrom(host, "0.2.0");
        host.awaitRollout(State.DONE);

        Plan plan = host.updates().planRollBack();
        host.updates().rollBack(Approval.ANY, ADMIN);
        Properties order = awaitOrder(host, 2);

        assertThat(PlanLines.of(plan, "")).contains("Grade: cold");
        assertThat(order).containsEntry("home", "own").containsEntry("features", BUILT_IN);
        host.stop(); // the launcher switches installations after the agent exits
        host.installer.arrive();
        host.startFrom("own", Fleet.product());
        host.awaitRollout(State.DONE);
        assertThat(host.view().wanted()).containsEntry("bowline-agent", "0.1.0");
    }

    @Test
    void aNewerInstallationByTheOperatorOverridesTheRelease() throws Exception {
        Fleet.Node host = fleet.host("edge-1");
        host.updates().start(fleet.share(agent()), 0, ADMIN);
        awaitOrder(host, 1);
        writeOwnHome("edge-1", "0.3.0");

        startsFrom(host, "0.2.0");

        Properties order = awaitOrder(host, 2);
        assertThat(order).containsEntry("home", "own").containsEntry("features", BUILT_IN.replace("0.1.0", "0.3.0"));
    }

    @Test
    void anAgentWhoseRestApiDoesNotRespondIsRolledBack() throws Exception {
        Fleet.Node host = fleet.host("edge-1");
        host.updates().start(fleet.share(agent()), 0, ADMIN);
        awaitOrder(host, 1);
        host.restResponds = false;

        startsFrom(host, "0.2.0");
        soon(() -> assertThat(host.restProbes).hasPositiveValue());
        fleet.skip(Duration.ofSeconds(41));

        soon(() ->
                assertThat(host.folder.resolve("verdict.properties")).content().contains("keep=false", "REST API"));
        host.assertRollout(State.RUNNING);
    }

    @Test
    void theRunningAgentVersionAndOlderModulesAreRefused() throws Exception {
        Fleet.Node host = fleet.host("edge-1");
        Digest same = fleet.share(new ReleaseBuilder("0.1.0", 1).agent("0.1.0", "bowline-content/0.1.0"));
        Digest older = fleet.share(new ReleaseBuilder("0.0.9", 2).module("bowline-content", "0.0.9"));

        assertThatThrownBy(() -> host.updates().start(same, 0, ADMIN))
                .isInstanceOf(RefusedException.class)
                .extracting("refusal")
                .isEqualTo(Refusal.RELEASE_UNFIT);
        assertThatThrownBy(() -> host.updates().start(older, 0, ADMIN))
                .isInstanceOf(RefusedException.class)
                .extracting("refusal")
                .isEqualTo(Refusal.RELEASE_OLDER);
    }

    @Test
    void aHostWhoseAgentCannotBeRolledBackRefusesTheGroupsOlderAgent() throws Exception {
        Fleet.Node leader = fleet.host("edge-1");
        leader.updates()
                .start(fleet.share(new ReleaseBuilder("0.1.5", 1).agent("0.1.5", "bowline-content/0.1.5")), 0, ADMIN);
        awaitOrder(leader, 1);
        startsFrom(leader, "0.1.5");
        leader.awaitRollout(State.DONE);
        Fleet.Node late = fleet.host("edge-9");
        late.updates().start(fleet.share(agent().noWayBack()), 0, ADMIN);
        awaitOrder(late, 1);
        startsFrom(late, "0.2.0");
        late.awaitRollout(State.DONE);

        late.follow(leader);

        soon(() -> assertThat(late.recorded()).contains("update.install refused no-way-back"));
        assertThat(late.installer.orders()).hasSize(1);
    }

    /** Rolls out the release and waits for completion. */
    private void rollOut(Fleet.Node host, ReleaseBuilder builder) throws Exception {
        String id = host.updates().start(fleet.share(builder), 0, ADMIN);
        soon(() -> {
            assertThat(host.rollout().id()).isEqualTo(id);
            host.assertRollout(State.DONE);
        });
    }

    private static void awaitReports(Fleet.Node leader) {
        soon(() -> assertThat(leader.view().hosts())
                .allMatch(host -> host.upToDate().isPresent()));
    }

    private static Properties awaitOrder(Fleet.Node host, int count) {
        soon(() -> assertThat(host.installer.orders()).hasSize(count));
        return host.installer.orders().get(count - 1);
    }

    private static void startsFrom(Fleet.Node host, String version) throws Exception {
        InstalledAgent brought =
                InstalledAgent.read(host.releases.resolve(version).resolve("home"));
        host.stop();
        host.installer.arrive();
        host.startFrom(version, brought);
    }

    private void writeOwnHome(String host, String version) throws Exception {
        Path own = base.resolve(host).resolve("own");
        String[] features = BUILT_IN.replace("0.1.0", version).split(" ");
        for (var file :
                new ReleaseBuilder("x", 1).agent(version, features).home().entrySet()) {
            Path path = own.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.write(path, file.getValue());
        }
    }
}
