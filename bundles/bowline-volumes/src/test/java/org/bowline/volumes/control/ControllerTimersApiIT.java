package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bowline.api.group.Commit;
import org.bowline.base.json.Json;
import org.bowline.volumes.state.HolderReport;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Snapshot;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the controller's rounds with a clock that the test advances. */
class ControllerTimersApiIT extends VolumeScenario {
    private Duration now = Duration.ZERO;
    private SnapshotController controller;

    @BeforeEach
    void createController() {
        controller = controllerOn(a);
    }

    private SnapshotController controllerOn(Components host) {
        SnapshotController created = new SnapshotController(
                host.agent.group,
                host.reader,
                host.catalog,
                host.jobs,
                host.snapshotter,
                host.replacements,
                host.steps,
                () -> now.toNanos());
        resources.push(created::close);
        return created;
    }

    private void roundAt(int second) throws IOException {
        now = Duration.ofSeconds(second);
        // Without a change, the rules are evaluated only when the wall clock is due.
        a.agent.group.commit(
                Commit.of(USER, a.agent.group.slice("clock", Integer.class).put("second", second)));
        controller.round();
    }

    private void roundWithoutApiServerAt(int second) throws IOException {
        driver.lost.add(a.id);
        roundAt(second);
        assertThat(a.jobs.voters().ready()).isEmpty();
        driver.lost.remove(a.id);
    }

    @Test
    void aFullHostLosesOneCopyForEachTwoMinutesInWhichItWasObserved() throws IOException {
        Snapshot first = snapshot("first");
        for (String name : List.of("s1", "s2", "s3")) {
            a.snapshotter.record(Map.of(original, first.contents()), name, Snapshot.Trigger.SCHEDULED);
        }
        snapshot("last");
        c.agent.replicator.close();
        HolderReport full = new HolderReport(a.agent.group.view().id(), 0, Long.MAX_VALUE, List.of(), 1, 0, true, "");
        c.agent.presence.publish("snapshots", Json.bytes(full));

        roundAt(0);
        roundWithoutApiServerAt(50);
        roundAt(100);
        roundAt(219);
        assertThat(a.catalog.index().assignedTo(c.id)).hasSize(5);

        roundAt(220);
        roundAt(339);
        assertThat(a.catalog.index().assignedTo(c.id)).hasSize(4);

        roundAt(340);
        assertThat(a.catalog.index().assignedTo(c.id)).hasSize(3);
        assertThat(a.catalog.index().assignedTo(a.id)).hasSize(5);
    }

    @Test
    void theDelayOfARestoreStartsAgainIfTheHostMayHaveReturnedUnnoticed() throws IOException {
        snapshot("first");
        site.set("autoRestore", namespace);
        site.set("autoRestoreSeconds", "60");
        powerOff(b);

        roundAt(0);
        roundWithoutApiServerAt(50);
        roundAt(100);
        roundAt(159);
        assertThat(a.jobs.unfinished()).isEmpty();

        roundAt(160);
        assertThat(a.jobs.unfinished()).extracting(Job::type).containsExactly(Job.Type.RESTORE);
    }

    @Test
    void onlyTheFirstReadyNodeStartsARestore() throws IOException {
        snapshot("first");
        site.set("autoRestore", namespace);
        site.set("autoRestoreSeconds", "0");
        powerOff(b);
        Components first = a.id.compareTo(c.id) < 0 ? a : c;
        Components second = first.equals(a) ? c : a;
        first.jobs.voters().setReady(true);

        controllerOn(second).round();
        assertThat(a.jobs.unfinished()).isEmpty();

        controllerOn(first).round();
        controllerOn(first).round();
        assertThat(a.jobs.unfinished()).hasSize(1);
        assertThat(a.catalog.failure(namespace)).isEmpty();
    }

    @Test
    void aLastSnapshotIsOutdatedByRenewedUseEvenIfNoOtherCanBeTaken() throws IOException {
        Snapshot like = snapshot("earlier");
        a.catalog.edit(edit -> edit.add(
                "last",
                Snapshot.Trigger.RELEASED,
                original,
                like.contents(),
                like.holders().keySet()));
        Snapshot last = a.catalog.index().newest(original).orElseThrow();
        powerOff(b);

        roundAt(0);

        assertThat(a.catalog.index().newestIs(original, Snapshot.Trigger.RELEASED))
                .isFalse();
        assertThat(a.catalog.get(last.number()).holders()).isEqualTo(last.holders());
    }
}
