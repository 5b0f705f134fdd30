package org.bowline.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.cluster.Fleet.refused;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterStorage;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.StoredObjects;
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation;
import org.bowline.api.plan.Plan;
import org.bowline.cluster.host.RoleDrivers;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a {@link ClusterStorage} takes part in the removal of the worker b. */
class EvacuationTest extends FiveHosts implements ClusterStorage {
    private volatile boolean fits = true;
    private volatile boolean moved;
    private volatile Optional<HostId> receiver = Optional.empty();

    @Override
    public String driver() {
        return FakeDriver.NAME;
    }

    @Override
    public Plan planEvacuation(HostId node, Optional<HostId> successor) {
        Plan.Builder plan = Plan.titled("").warning("moves");
        if (!fits && successor.isEmpty()) {
            plan.refuse(new Reason(Refusal.STORE_FULL, "no space"));
        }
        return plan.build();
    }

    @Override
    public Rescue planRescue(HostId host, Optional<HostId> successor) {
        return new Rescue(Plan.titled("").warning("loses writes").build(), Map.of("volume", 7L));
    }

    @Override
    public void rescue(HostId host, Optional<HostId> successor, Map<String, Long> copies) throws IOException {
        receiver = successor;
        if (!moved) {
            throw new IOException("restoring " + copies);
        }
    }

    @Override
    public void evacuate(HostId node, Optional<HostId> successor) throws IOException {
        receiver = successor;
        if (!moved) {
            throw new IOException("still moving");
        }
    }

    @Override
    public Plan planLoss(HostId node) {
        return Plan.titled("").warning("stays").build();
    }

    @Override
    public Plan planRestore(Instant takenAt) {
        return Plan.titled("").build();
    }

    @Override
    public void fence(StoredObjects objects) {}

    @Override
    public Plan planDeletion() {
        return Plan.titled("").warning("last snapshot").build();
    }

    @BeforeEach
    void create() throws IOException {
        a.driver.hasStorage = true;
        a.clusters().storages = List.of(this);
        a.create(fleet.roles("a", "b"));
        fleet.awaitRunning("a", "b");
    }

    private List<ClusterView.Node> nodes() {
        return a.view().cluster().orElseThrow().nodes();
    }

    private void awaitReason(String reason) {
        fleet.skipUntil(Duration.ofSeconds(2), () -> nodes().get(1).reason().contains(reason));
    }

    private Operation operation() {
        return a.clusters().operations().get(0);
    }

    private void remove() throws IOException {
        a.change(new ClusterChange.Remove(b.id()));
    }

    @Test
    void theStorageContributesToPlansAndCanRefuseThem() throws IOException {
        fits = false;

        refused(Refusal.STORE_FULL, this::remove);
        assertThat(a.clusters().plan(new ClusterChange.Replace(b.id(), c.id())).refused())
                .isEmpty();
        assertThat(a.clusters().plan(new ClusterChange.Delete()).warnings()).containsExactly("last snapshot");
    }

    @Test
    void withoutTheStorageNoWorkingNodeIsRemovedButTheClusterCanBeDeleted() throws IOException {
        a.clusters().storages = List.of();

        refused(Refusal.STARTING, this::remove);
        Plan deletion = a.clusters().plan(new ClusterChange.Delete());
        assertThat(deletion.refused()).isEmpty();
        assertThat(deletion.warnings()).singleElement().asString().contains(RoleDrivers.NO_STORAGE);
    }

    @Test
    void theEvacuationSurvivesARestartWithoutTheStorage() throws IOException {
        remove();
        a.stop();
        a.start();

        awaitReason(RoleDrivers.NO_STORAGE);
        assertThat(a.driver.calls).doesNotContain("expel b");

        moved = true;
        a.clusters().storages = List.of(this);
        fleet.skipUntil(Duration.ofSeconds(2), () -> operation().status() == Operation.Status.COMPLETED);
        assertThat(nodes()).hasSize(1);
    }

    @Test
    void aNodeThatIsLostDuringItsEvacuationLeavesOnlyAfterAnotherConfirmation() throws IOException {
        remove();
        b.stop();
        a.clusters().storages = List.of();
        awaitReason(RoleDrivers.NO_STORAGE);
        a.clusters().storages = List.of(this);
        awaitReason("still moving");

        assertThat(a.clusters().plan(new ClusterChange.Remove(b.id())).warnings())
                .containsExactly("stays");
        remove();

        fleet.skipUntil(Duration.ofSeconds(2), () -> nodes().size() == 1);
    }

    @Test
    void aRemovalCanBeCancelledOnlyDuringTheEvacuation() throws IOException {
        remove();
        awaitReason("still moving");
        assertThat(operation().cancelling()).isPresent();

        a.clusters().cancel(operation().id(), TestAgent.ADMIN);

        fleet.awaitRunning("a", "b");
        assertThat(operation().status()).isEqualTo(Operation.Status.FAILED);

        moved = true;
        a.driver.cannotExpel = Set.of("b");
        remove();
        awaitReason("cannot expel b");
        assertThat(operation().cancelling()).isEmpty();
        refused(Cancellation.REFUSED, () -> a.clusters().cancel(operation().id(), TestAgent.ADMIN));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCancellationIsNotAttributedToTheRemovalOfAStolenHost(boolean canRotate) throws IOException {
        a.driver.canRotate = canRotate;
        remove();
        awaitReason("still moving");
        e.stop();
        a.change(new ClusterChange.Remove(e.id(), true));
        assertThat(operation().cancelling()).isPresent();
        assertThat(operation().title()).isEqualTo("Scale cluster edge");

        a.clusters().cancel(operation().id(), TestAgent.ADMIN);
        moved = true; // completes the restore of the stolen host's volumes

        fleet.skipUntil(Duration.ofSeconds(2), () -> operation().finished());
        assertThat(operation().status()).isEqualTo(Operation.Status.FAILED);
        assertThat(operation().title()).isEqualTo("Scale cluster edge");
        assertThat(operation().reason().orElseThrow().detail()).contains("Still in the cluster: b", "stolen");
        assertThat(operation().steps().toString()).contains("Disconnect e");
    }

    @Test
    void aCancellationIsShownWhileAnotherChangeIsStillRunning() throws IOException {
        c.driver.slow = true;
        a.change(new ClusterChange.Replace(b.id(), c.id()));
        awaitReason("still moving");

        a.clusters().cancel(operation().id(), TestAgent.ADMIN);

        assertThat(operation().finished()).isFalse();
        assertThat(stepOfB()).contains("removal was cancelled");

        remove();

        assertThat(stepOfB()).doesNotContain("cancelled");
    }

    @Test
    void aCancellationIsReportedByAHostThatSawTheNodeOnlyAsUnreachable() throws IOException {
        remove();
        awaitReason("still moving");
        b.stop();
        ClusterHistory restarted = new ClusterHistory(Clock.systemUTC());
        restarted.update(a.snapshot(), a.view());

        a.clusters().cancel(operation().id(), TestAgent.ADMIN);

        assertThat(restarted.update(a.snapshot(), a.view()).get(0).status()).isEqualTo(Operation.Status.FAILED);
    }

    private String stepOfB() {
        return operation().steps().stream()
                .filter(step -> step.title().equals("b"))
                .map(Operation.Step::message)
                .findFirst()
                .orElseThrow();
    }

    private void awaitRestore() {
        fleet.skipUntil(
                Duration.ofSeconds(2),
                () -> operation().steps().stream()
                        .anyMatch(step -> step.message().contains("restoring {volume=7}")));
    }

    @Test
    void theSuccessorOfAWorkingNodeGetsItsData() throws IOException {
        a.change(new ClusterChange.Replace(b.id(), c.id()));

        fleet.skipUntil(Duration.ofSeconds(2), () -> receiver.equals(Optional.of(c.id())));
    }

    @Test
    void theDataOfADeadNodeIsRestoredOnItsSuccessorEvenAfterARestart() throws IOException {
        b.stop();
        ClusterChange change = new ClusterChange.Replace(b.id(), c.id());
        assertThat(a.clusters().plan(change).warnings()).containsExactly("loses writes");

        a.change(change);
        a.stop();
        a.start();
        a.clusters().storages = List.of(this);

        awaitRestore();
        assertThat(receiver).contains(c.id());
        assertThat(nodes()).extracting(ClusterView.Node::name).containsExactly("a", "c");
        assertThat(a.view().settled()).isFalse();
        moved = true;
        fleet.skipUntil(Duration.ofSeconds(2), () -> operation().status() == Operation.Status.COMPLETED);
    }

    @Test
    void aRestoreThatIsStuckDoesNotPreventTheRotationAfterATheft() throws IOException {
        a.change(new ClusterChange.Remove(b.id(), true));

        awaitRestore();
        fleet.skipUntil(Duration.ofSeconds(60), () -> a.driver.secrets.size() == 2);
        assertThat(operation().finished()).isFalse();
    }

    @Test
    void aDeadHostThatIsAddedAgainKeepsTheDataThatWasNotRestored() throws IOException {
        b.stop();
        a.change(new ClusterChange.Replace(b.id(), c.id()));
        awaitRestore();

        b.start();
        a.change(new ClusterChange.Add(fleet.roles("", "b")));

        fleet.awaitRunning("a", "b c");
    }

    @Test
    void aSuccessorThatCannotJoinDoesNotBlockTheEvacuation() throws IOException {
        c.driver.slow = true;
        a.change(new ClusterChange.Replace(b.id(), c.id()));

        awaitReason("still moving");
        assertThat(receiver).isEmpty();
    }

    @Test
    void aDeletionDuringARotationWarnsThatOnlyOneHostWillHaveTheSnapshotKey() throws IOException {
        a.driver.rotation = Optional.of("Trusting the new keys");
        a.change(new ClusterChange.RotateKeys());

        assertThat(a.clusters().plan(new ClusterChange.Delete()).warnings())
                .contains("last snapshot")
                .anyMatch(warning -> warning.contains("keys are being rotated"));
    }
}
