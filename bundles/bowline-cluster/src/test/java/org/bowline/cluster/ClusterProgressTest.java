package org.bowline.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bowline.cluster.Fleet.refused;
import static org.bowline.cluster.Fleet.soon;

import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.plan.Approval;
import org.bowline.cluster.state.ClusterSlices.Snapshot;
import org.junit.jupiter.api.Test;

/** Tests how cluster changes are reported as operations. */
class ClusterProgressTest extends FiveHosts {
    @Test
    void eachChangeRestartsTheSameOperation() throws IOException {
        assertThat(a.clusters().operations()).isEmpty();
        a.create(fleet.roles("a b c", "d"));
        fleet.awaitRunning("a b c", "d");
        for (TestAgent agent : List.of(a, e)) {
            soon(() -> assertThat(ended(agent)).isEqualTo("Create cluster edge: a b c d"));
        }

        a.change(new ClusterChange.Remove(d.id()));
        soon(() -> assertThat(ended(a)).isEqualTo("Scale cluster edge: a b c d"));

        String id = a.clusters().operations().get(0).id();
        refused(Cancellation.REFUSED, () -> a.clusters().cancel(id, TestAgent.ADMIN));
        a.change(new ClusterChange.Delete());
        soon(() -> assertThat(ended(a)).isEqualTo("Delete cluster edge: a b c"));
        assertThat(a.clusters().operations()).extracting(Operation::id).containsExactly(id);
    }

    @Test
    void aTheftDuringTheCreationNamesTheOperationOnceTheClusterHasFormed() throws IOException {
        b.driver.slow = true;
        a.create(fleet.roles("a", "b d"));
        assertThat(a.clusters().operations().get(0).title()).isEqualTo("Create cluster edge");

        a.change(new ClusterChange.Remove(d.id(), true));

        assertThat(a.view().cluster().orElseThrow().state()).isEqualTo(ClusterView.State.FORMING);
        assertThat(a.clusters().operations().get(0).title()).isEqualTo("Create cluster edge");

        b.driver.slow = false;

        fleet.awaitRunning("a", "b");
        soon(() -> assertThat(a.clusters().operations().get(0).finished()).isTrue());
        Operation operation = a.clusters().operations().get(0);
        assertThat(operation.title()).isEqualTo("Remove a stolen host from cluster edge");
        assertThat(operation.steps().toString()).contains("Disconnect d");
    }

    @Test
    void aRestartedAgentReportsAnExistingClusterAsCompleted() throws IOException {
        a.create(fleet.roles("a", "b d"));
        fleet.awaitRunning("a", "b d");

        e.stop();
        e.start();

        soon(() -> assertThat(ended(e)).isEqualTo("Earlier changes to cluster edge: a b d"));
        Operation now = e.clusters().operations().get(0);
        assertThat(now.ended()).hasValue(now.since());
    }

    @Test
    void aHostThatIsUnreachableDuringADeletionCleansUpLater() throws IOException {
        a.create(fleet.roles("a", "b d"));
        fleet.awaitRunning("a", "b d");
        soon(() -> assertThat(ended(a)).isEqualTo("Create cluster edge: a b d"));
        d.stop();
        a.change(new ClusterChange.Delete());
        soon(() -> assertThat(ended(a)).isEqualTo("Delete cluster edge: a b"));

        d.start();

        soon(() -> assertThat(ended(a)).startsWith("Delete cluster edge: ").endsWith("d"));
    }

    @Test
    void aScaleDownCompletesOnceTheRemovedNodeHasCleanedUp() throws IOException {
        a.create(fleet.roles("a", "b d"));
        fleet.awaitRunning("a", "b d");
        d.driver.stuck = true;

        a.change(new ClusterChange.Remove(d.id()));

        fleet.awaitRunning("a", "b");
        assertThat(a.view().settled()).isFalse();
        assertThat(ended(a)).isEmpty();
        d.driver.stuck = false;
        soon(() -> assertThat(ended(a)).isEqualTo("Scale cluster edge: a b d"));
        a.change(new ClusterChange.Add(fleet.roles("", "d")));
    }

    @Test
    void cleanupOfAPreviousClusterDoesNotRestartTheOperation() throws IOException {
        a.create(fleet.roles("a", "b d"));
        fleet.awaitRunning("a", "b d");
        d.stop();
        a.change(new ClusterChange.Delete());
        soon(() -> assertThat(ended(a)).isEqualTo("Delete cluster edge: a b"));
        a.create(fleet.roles("a", "b"));
        soon(() -> assertThat(ended(a)).isEqualTo("Create cluster edge: a b"));
        d.driver.stuck = true;

        d.start();

        soon(() -> assertThat(a.view().settled()).isFalse());
        assertThat(ended(a)).isEqualTo("Create cluster edge: a b");
    }

    @Test
    void aHostStuckInAPreviousClusterDoesNotBlockTheOperation() throws IOException {
        a.create(fleet.roles("a", "b d"));
        fleet.awaitRunning("a", "b d");
        d.stop();
        a.change(new ClusterChange.Delete());
        soon(() -> assertThat(ended(a)).isEqualTo("Delete cluster edge: a b"));
        d.driver.stuck = true;
        d.start();
        soon(() -> assertThat(a.view().settled()).isFalse());

        a.create(fleet.roles("a", "b"));

        soon(() -> assertThat(ended(a)).isEqualTo("Create cluster edge: a b"));
        assertThat(a.view().settled()).isFalse();
        a.change(new ClusterChange.Delete());
        soon(() -> assertThat(ended(a)).isEqualTo("Delete cluster edge: a b"));
    }

    @Test
    void anUnreachableHostStaysPendingWhenAFormingClusterIsDeleted() throws IOException {
        ClusterHistory history = new ClusterHistory(Clock.systemUTC());
        b.driver.slow = true;
        a.create(fleet.roles("a", "b d"));
        soon(() -> assertThat(stepOfD(history).status()).isEqualTo(Status.COMPLETED));
        d.stop();

        a.change(new ClusterChange.Delete());
        soon(() -> assertThat(a.view().cluster()).isEmpty());

        assertThat(stepOfD(history).message()).contains("when it reconnects");
        assertThat(stepOfD(history).status()).isEqualTo(Status.PENDING);
    }

    private Operation.Step stepOfD(ClusterHistory history) {
        return history.update(a.snapshot(), a.view()).get(0).steps().stream()
                .filter(step -> step.title().equals("d"))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Returns the title of the latest operation and the hosts on which it has completed, or an empty string if the
     * operation is still in progress.
     */
    private static String ended(TestAgent agent) {
        return agent.clusters().operations().stream()
                .limit(1)
                .filter(Operation::finished)
                .map(now -> now.steps().stream()
                        .filter(step -> step.status() == Status.COMPLETED)
                        .map(Operation.Step::title)
                        .sorted()
                        .collect(Collectors.joining(" ", now.title() + ": ", "")))
                .findFirst()
                .orElse("");
    }

    @Test
    void cancellingAFormingClusterDeletesIt() throws IOException {
        b.driver.slow = true;
        a.create(fleet.roles("a", "b"));
        Operation forming = a.clusters().operations().get(0);
        assertThat(forming.finished()).isFalse();

        a.clusters().cancel(forming.id(), TestAgent.ADMIN);

        soon(() -> assertThat(ended(a)).isEqualTo("Delete cluster edge: a b"));
        assertThat(a.view().cluster()).isEmpty();
    }

    @Test
    void cancellingDoesNotDeleteAClusterThatHasJustFinishedForming() throws IOException {
        b.driver.slow = true;
        a.create(fleet.roles("a", "b"));
        String id = a.clusters().operations().get(0).id();
        a.duringNextPlan(() -> {
            b.driver.slow = false;
            fleet.awaitRunning("a", "b");
        });

        refused(Cancellation.REFUSED, () -> a.clusters().cancel(id, TestAgent.ADMIN));

        fleet.assertRunning("a", "b");
    }

    @Test
    void theGuardOfAChangeAlsoSeesAClusterThatChangedBeforeTheCommit() throws IOException {
        b.driver.slow = true;
        a.create(fleet.roles("a", "b"));
        a.duringNextPlan(() -> {
            b.driver.slow = false;
            fleet.awaitRunning("a", "b");
        });
        Clusters.Guard onlyForming = view -> {
            if (view.cluster().orElseThrow().state() != ClusterView.State.FORMING) {
                throw new RefusedException(Refusal.FORBIDDEN, "The cluster is running");
            }
        };

        refused(
                Refusal.FORBIDDEN,
                () -> a.clusters().change(new ClusterChange.Delete(), Approval.ANY, TestAgent.ADMIN, onlyForming));

        fleet.assertRunning("a", "b");
    }

    @Test
    void aConfirmedDeletionDoesNotDeleteALaterClusterWithTheSameNameAndHosts() throws IOException {
        ClusterChange delete = new ClusterChange.Delete();
        a.create(fleet.roles("a", "b"));
        fleet.awaitRunning("a", "b");
        Approval approval = Approval.of(a.clusters().plan(delete));
        a.clusters().change(delete, approval, TestAgent.ADMIN, view -> {});
        await().ignoreException(RefusedException.class).untilAsserted(() -> a.create(fleet.roles("a", "b")));
        fleet.awaitRunning("a", "b");

        refused(Refusal.PLAN_CHANGED, () -> a.clusters().change(delete, approval, TestAgent.ADMIN, view -> {}));

        fleet.assertRunning("a", "b");
    }

    @Test
    void aFinishedOperationStaysInTheHistoryAfterAnotherClusterIsCreated() throws IOException {
        a.create(fleet.roles("a", "b"));
        fleet.awaitRunning("a", "b");
        String first = a.clusters().operations().get(0).id();
        a.change(new ClusterChange.Delete());
        soon(() -> assertThat(ended(a)).isEqualTo("Delete cluster edge: a b"));

        a.create(fleet.roles("a", "c"));

        soon(() -> assertThat(ended(a)).isEqualTo("Create cluster edge: a c"));
        assertThat(a.clusters().operations()).hasSize(2).element(1).matches(Operation::finished);
        assertThat(a.clusters().operations().get(1).id()).isEqualTo(first);
    }

    @Test
    void aClusterReplacedBetweenTwoUpdatesIsReportedAsDeleted() throws IOException {
        ClusterHistory history = new ClusterHistory(Clock.systemUTC());
        a.create(fleet.roles("a", "b"));
        fleet.awaitRunning("a", "b");
        soon(() -> assertThat(ended(a)).isEqualTo("Create cluster edge: a b"));
        Snapshot before = e.snapshot();
        ClusterView first = e.view();
        history.update(before, first);
        a.change(new ClusterChange.Delete());
        soon(() -> assertThat(ended(a)).isEqualTo("Delete cluster edge: a b"));
        a.create(fleet.roles("a", "c"));
        fleet.awaitRunning("a", "c");

        List<Operation> seen = history.update(e.snapshot(), e.view());

        assertThat(seen).extracting(Operation::title).containsExactly("Create cluster edge", "Delete cluster edge");
        assertThat(seen.get(1).steps()).allMatch(step -> step.status() == Status.COMPLETED);
        assertThat(history.update(before, first)).as("after a stale update").isEqualTo(seen);
    }

    @Test
    void aHostThatLeavesTheGroupDoesNotReportTheClusterAsDeleted() throws IOException {
        a.create(fleet.roles("a", "b"));
        fleet.awaitRunning("a", "b");
        soon(() -> assertThat(ended(e)).isEqualTo("Create cluster edge: a b"));
        e.stop(); // from here on, only the test updates the history

        e.group.simulateMissingState(OptionalLong.of(0));
        assertThat(ended(e)).isEqualTo("Create cluster edge: a b");
        e.group.simulateMissingState(OptionalLong.empty());
        e.group.leave();

        assertThat(ended(e)).isEqualTo("Create cluster edge: a b");
    }
}
