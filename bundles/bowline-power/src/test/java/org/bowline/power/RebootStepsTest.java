package org.bowline.power;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.testkit.FakeClusters.ALPHA;
import static org.bowline.testkit.FakeClusters.BETA;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.ClusterView.NodeState;
import org.bowline.api.cluster.NodeDrainer;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.group.FeedState;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Plan;
import org.bowline.base.operation.ActingNode;
import org.bowline.base.operation.FileRunStore;
import org.bowline.base.operation.OperationLog;
import org.bowline.base.operation.OperationRunner;
import org.bowline.base.operation.Run;
import org.bowline.power.PowerProtocol.Step;
import org.bowline.power.RebootJob.Stage;
import org.bowline.testkit.FakeClusters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Goes through a reboot of the worker beta and then of alpha, one attempt at a time. */
class RebootStepsTest implements RebootSteps.Hosts, NodeDrainer {
    private static final Actor ADMIN = new Actor("ann", "rest");

    private final FakeClusters clusters = new FakeClusters();
    private final Map<HostId, String> boots = new HashMap<>(Map.of(ALPHA, "first", BETA, "first"));
    private final List<String> calls = new ArrayList<>();
    private final OperationLog<RebootJob> log;
    private final OperationRunner<RebootJob> runner;
    private Optional<String> drainWaitsFor = Optional.empty();
    private Optional<Reason> obstacle = Optional.empty();
    private Set<Step> refused = Set.of();
    private boolean driverRuns = true;
    private int missing = 1;

    RebootStepsTest(@TempDir Path directory) throws IOException {
        Map<HostId, NodeRole> roles = Map.of(ALPHA, NodeRole.CONTROL_PLANE, BETA, NodeRole.WORKER);
        clusters.change(new ClusterChange.Create("plant", driver(), Optional.empty(), roles, Map.of()), ADMIN);
        clusters.setState(ClusterView.State.RUNNING, NodeState.RUNNING, "");
        log = new OperationLog<>(
                new RebootRules(),
                new FileRunStore<>(directory.resolve("runs"), RebootJob.class),
                ActingNode.thisHost(ALPHA));
        runner = new OperationRunner<>(log, new RebootSteps(this, Duration.ZERO));
        List<RebootJob.Target> hosts =
                List.of(new RebootJob.Target(BETA, "beta"), new RebootJob.Target(ALPHA, "alpha"));
        log.start(Run.of("reboot-1", "hosts", ADMIN, ALPHA, RebootJob.of(hosts, driver())));
    }

    @Override
    public String send(HostId host, Step step, Actor actor) throws IOException {
        if (step != Step.CHECK) {
            calls.add(step + " " + host.value().charAt(0));
        }
        if (refused.contains(step)) {
            throw new RefusedException(Refusal.REQUEST_INVALID, "refused");
        }
        return boots.get(host);
    }

    @Override
    public Optional<ClusterView.Details> cluster() {
        return clusters.view().cluster();
    }

    @Override
    public Optional<Reason> obstacle(HostId host) {
        return obstacle;
    }

    @Override
    public Optional<NodeDrainer> drainer(String driver) {
        return driverRuns ? Optional.of(this) : Optional.empty();
    }

    @Override
    public String driver() {
        return "programs";
    }

    @Override
    public Plan plan(List<HostId> nodes) {
        return Plan.titled("").build();
    }

    @Override
    public Optional<String> drain(HostId node, Duration elapsed) {
        return drainWaitsFor;
    }

    @Override
    public void uncordon(HostId node) {
        calls.add("uncordon " + node.value().charAt(0));
    }

    @Override
    public List<HostId> drainedNodes() {
        return List.of();
    }

    @Override
    public Map<String, Integer> missingReplicas() {
        return Map.of("StatefulSet shop/db", missing);
    }

    /** Makes enough attempts to get to the next step that has to wait. */
    private Run<RebootJob> proceed() throws IOException {
        for (int i = 0; i < Stage.values().length; i++) {
            runner.attempt("hosts");
        }
        return log.find("reboot-1").orElseThrow();
    }

    private void assertWaitsAt(Stage stage, String cause) throws IOException {
        Run<RebootJob> run = proceed();
        assertThat(run.state().stage()).isEqualTo(stage);
        assertThat(run.progress().lastError()).contains(cause);
    }

    @Test
    void onlyTheCurrentHostCountsAsRestartingAndOnlyWhileItsRebootCanSucceed() throws IOException {
        RebootJob rebooting = proceed().state();

        assertThat(rebooting.restartingHosts()).containsExactly(BETA);
        assertThat(rebooting.at(Stage.CHECK).restartingHosts()).isEmpty();
        assertThat(rebooting.at(Stage.UNDO).restartingHosts()).isEmpty();
    }

    @Test
    void theNextHostWaitsForTheBootTheRoleAndTheWorkloads() throws IOException {
        refused = Set.of(Step.STOP_ROLE);
        assertWaitsAt(Stage.AWAIT_HOST, "has not gone down");

        boots.put(BETA, "second");
        clusters.setState(ClusterView.State.RUNNING, NodeState.STARTING, "CoreDNS is not ready");
        assertWaitsAt(Stage.AWAIT_HOST, "CoreDNS");

        missing = 2;
        clusters.setState(ClusterView.State.RUNNING, NodeState.RUNNING, "");
        assertWaitsAt(Stage.AWAIT_WORKLOADS, "shop/db");

        missing = 1;
        proceed();
        boots.put(ALPHA, "second");

        assertThat(proceed()).matches(run -> run.finished() && !run.failed());
        assertThat(calls)
                .containsExactly("STOP_ROLE b", "REBOOT b", "uncordon b", "STOP_ROLE a", "REBOOT a", "uncordon a");
    }

    @Test
    void aHostThatHasAlreadyRebootedIsNotRebootedAgain() throws IOException {
        runner.attempt("hosts");
        runner.attempt("hosts");

        boots.put(BETA, "second");

        assertThat(proceed().state().current().name()).isEqualTo("alpha");
        assertThat(calls).doesNotContain("REBOOT b");
    }

    @Test
    void neitherAMissingDriverNorAFaultDuringTheDrainLetsTheHostGoDown() throws IOException {
        runner.attempt("hosts");
        driverRuns = false;
        assertWaitsAt(Stage.DRAIN, "driver is not running");

        driverRuns = true;
        obstacle = Optional.of(new Reason(Refusal.PEER_UNREACHABLE, "no quorum"));
        assertWaitsAt(Stage.REBOOT, "no quorum");

        assertThat(calls).isEmpty();
    }

    @Test
    void aCancelledDrainUncordonsTheNode() throws IOException {
        drainWaitsFor = Optional.of("a budget");
        assertWaitsAt(Stage.DRAIN, "a budget");

        log.cancel("reboot-1", ADMIN);

        assertThat(proceed()).matches(run -> run.finished() && run.failed());
        assertThat(calls).containsExactly("uncordon b");
    }

    @Test
    void aHostThatCannotRebootGetsItsRoleBackAndEndsTheOperation() throws IOException {
        refused = Set.of(Step.REBOOT);

        assertThat(proceed()).matches(run -> run.finished() && run.failed());
        assertThat(calls).containsExactly("STOP_ROLE b", "REBOOT b", "RESUME_ROLE b", "uncordon b");
    }

    @ParameterizedTest
    @CsvSource({
        // voters, reachable, host, allowed
        "abc, abc, a, true",
        "abc, ab, a, false",
        "abc, ab, c, false",
        "abc, abd, d, true",
        "abcde, abcd, a, true",
        "ab, ab, a, true",
        "a, a, a, true"
    })
    void aVoterGoesDownOnlyIfWaitingCouldNotPreserveTheQuorum(
            String voters, String reachable, char host, boolean allowed) {
        assertThat(RebootRules.obstacle(id(host), group(voters), Optional.empty(), ids(reachable))
                        .isEmpty())
                .isEqualTo(allowed);
    }

    @Test
    void aBrokenNodeMayBeRebootedButNotAnotherThatTheQuorumNeeds() {
        clusters.setState(ClusterView.State.RUNNING, NodeState.FAILED, "etcd has exited");
        assertThat(RebootRules.obstacle(BETA, group("abc"), cluster(), ids("abc")))
                .isEmpty();
        assertThat(RebootRules.obstacle(ALPHA, group("abc"), cluster(), ids("abc")))
                .isPresent();

        clusters.setState(ClusterView.State.UPGRADING, NodeState.RUNNING, "");
        assertThat(RebootRules.obstacle(BETA, group("abc"), cluster(), ids("abc")))
                .isPresent();
    }

    private static HostId id(int letter) {
        return new HostId(Character.toString(letter).repeat(HostId.LENGTH));
    }

    private static Set<HostId> ids(String letters) {
        return letters.chars().mapToObj(RebootStepsTest::id).collect(Collectors.toSet());
    }

    private static GroupView group(String voters) {
        return new GroupView(
                "group",
                1,
                ALPHA,
                true,
                Optional.empty(),
                ids(voters),
                List.of(),
                1,
                FeedState.NONE,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Set.of());
    }
}
