package org.bowline.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.cluster.Fleet.refused;
import static org.bowline.cluster.Fleet.soon;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Actor;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.cluster.RotationProgress;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Group;
import org.bowline.api.operation.Operation;
import org.bowline.cluster.plan.KeyPlans;
import org.bowline.cluster.state.ClusterSlices;
import org.junit.jupiter.api.Test;

class SecretRotationTest extends RotationScenario {
    private static void store(TestAgent agent, Cluster cluster) throws IOException {
        agent.group.commit(Commit.of(Actor.SYSTEM, new ClusterSlices(agent.group).put(cluster)));
    }

    @Test
    void aWorkerCannotKeepARotationOpenButIsReported() throws IOException {
        d.driver.rotation = Optional.of("Never finishing");
        a.change(ROTATE);
        awaitNewSecret(Set.of(first), a, b, c, d);

        soon(() -> assertThat(a.view().cluster().orElseThrow().degraded()).contains("d still has to replace its keys"));
        assertThat(stored(a).rotation().unfinished()).isFalse();
    }

    @Test
    void aLeavingControlPlaneNodeShowsWhatTheRotationIsWaitingFor() throws IOException {
        List.of(a, b).forEach(agent -> agent.driver.cannotExpel = Set.of("c"));
        c.driver.rotation = Optional.of("Waiting for the keys");
        a.change(ROTATE);
        awaitNewSecret(Set.of(first), a, b, c, d);

        a.change(new ClusterChange.Remove(c.id()));

        soon(() -> assertThat(operation(a).steps())
                .extracting(Operation.Step::message)
                .anySatisfy(message -> assertThat(message).contains("cannot expel c", "Waiting for the keys")));
        assertThat(a.view().cluster().orElseThrow().pending())
                .singleElement()
                .asString()
                .contains("old keys");
    }

    @Test
    void aFailedNodeCanBeRestartedDuringARotation() throws IOException {
        c.driver.rotation = Optional.of("Trusting the new keys");
        c.driver.broken = true;
        a.change(ROTATE);
        soon(() -> assertThat(c.clusters().role()).map(RoleState::state).contains(RoleState.State.FAILED));

        a.change(new ClusterChange.Restart(c.id()));

        soon(() -> assertThat(c.driver.calls).contains("stopped"));
    }

    @Test
    void aRotationExcludesOtherChangesUntilTheControlPlaneIsDone() throws IOException {
        c.driver.rotation = Optional.of("Trusting the new keys");
        b.change(ROTATE);
        awaitNewSecret(Set.of(first), a, b, c, d);

        soon(() -> assertThat(operation(b).steps())
                .extracting(Operation.Step::message)
                .containsExactly("", "", "Trusting the new keys", ""));
        assertThat(operation(b).finished()).isFalse();
        assertThat(b.view().settled()).isFalse();
        refused(Cancellation.REFUSED, () -> b.clusters().cancel(operation(b).id(), TestAgent.ADMIN));
        for (ClusterChange other : List.of(
                ROTATE,
                new ClusterChange.Restart(a.id()),
                new ClusterChange.Rollback(),
                new ClusterChange.Configure(Map.of()))) {
            refused(KeyPlans.BUSY, () -> b.change(other));
        }

        b.change(new ClusterChange.Remove(c.id()));
        awaitCompletion(b);
    }

    @Test
    void aRotationIsRefusedDuringARestartAndByADriverThatCannotRotate() throws IOException {
        d.driver.slow = true;
        a.change(new ClusterChange.Restart(d.id()));
        assertThat(a.clusters().plan(ROTATE).refused())
                .as("during the restart of a worker")
                .isEmpty();
        d.driver.slow = false;
        awaitCompletion(a);
        c.driver.slow = true;
        a.change(new ClusterChange.Restart(c.id()));
        refused(KeyPlans.BUSY, () -> a.change(ROTATE));

        a.driver.canRotate = false;
        refused(KeyPlans.UNSUPPORTED, () -> a.change(ROTATE));
    }

    @Test
    void anotherLeaderCarriesOutTheRequestAndTheNodeThatWasOffCatchesUp() throws IOException {
        a.stop();
        b.change(ROTATE);
        awaitCompletion(b);

        a.start();
        awaitNewSecret(Set.of(first), a, b, c, d);
    }

    @Test
    void aSecretWhoseOnlyHolderHasDiedIsReplacedWhileTheRolesKeepRunning() throws IOException {
        a.stop();
        store(b, stored(b).withSecret("0".repeat(64)).withRotation(new RotationProgress(false, true, 1)));

        soon(() -> assertThat(operation(b).steps().get(1).message()).contains("new cluster secret"));
        assertThat(b.clusters().role()).map(RoleState::state).contains(RoleState.State.RUNNING);
        fleet.skipUntil(Group.LEADER_LOST_TIMEOUT, () -> !secret(b).equals(first));
        awaitNewSecret(Set.of(first), b, c, d);
        awaitCompletion(b);
    }

    @Test
    void aSecretThatATakeoverBringsBackIsNeverUsedAgain() throws IOException {
        Cluster before = stored(a);
        c.stop();
        a.change(ROTATE);
        String second = awaitNewSecret(Set.of(first), a, b, d);
        List.of(a, b, d).forEach(TestAgent::stop);
        d.driver.secrets.clear();

        c.group.loseLeader(Optional.of(Group.LEADER_LOST_TIMEOUT));
        d.group.loseLeader(Optional.of(Group.LEADER_LOST_TIMEOUT));
        d.group.onTakeover(c.group.takeOver(TestAgent.ADMIN), c.id());
        store(c, before);
        c.start();
        d.start();

        awaitNewSecret(Set.of(first, second), c, d);
        assertThat(d.driver.secrets).doesNotContain(first);
        soon(() -> assertThat(c.audit.events().toString()).contains("cluster.rotate-keys", "d reports"));
    }

    @Test
    void theDriverOfARestoredSiteNeverSeesTheOldSecret() throws IOException {
        List.of(a, b, c, d).forEach(TestAgent::stop);
        for (TestAgent lost : List.of(b, c, d)) {
            a.group.commit(Commit.of(Actor.SYSTEM, new Change.Expel(lost.id(), 0)));
        }
        Files.writeString(
                base.resolve("a").resolve(Clusters.DISCARD_SECRET), stored(a).id() + ".secret\n");
        a.driver.secrets.clear();
        fleet.freezeClock();

        a.start();

        soon(() -> assertThat(a.driver.secrets).hasSize(1).doesNotContain(first));
        assertThat(stored(a).rotation().unfinished()).isFalse();
    }
}
