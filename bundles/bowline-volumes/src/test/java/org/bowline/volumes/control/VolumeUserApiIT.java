package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.volumes.api.Origin;
import org.bowline.volumes.api.VolumeUser;
import org.bowline.volumes.api.Volumes;
import org.bowline.volumes.state.Job;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class VolumeUserApiIT extends VolumeScenario {
    private static final Origin FIRST = new Origin("first", "shop", "shop", "1.0.0", 1, Instant.EPOCH);
    private static final Origin SECOND = new Origin("second", "shop", "shop", "2.0.0", 2, Instant.EPOCH);

    private volatile List<String> operations = List.of();
    private volatile Origin installed = FIRST;
    private final AtomicInteger comparisons = new AtomicInteger();
    private Replacement restore;

    @BeforeEach
    void snapshotTheFirstVersion() throws IOException {
        resources.push(a.jobs.register(new VolumeUser() {
            @Override
            public List<String> runningOperations(String name) {
                return operations;
            }

            @Override
            public List<String> mismatches(String claim, Origin origin) {
                comparisons.incrementAndGet();
                return origin.equals(installed) ? List.of() : List.of("Another version");
            }

            @Override
            public Optional<String> otherVersionAt(Instant time, String claim, Origin origin) {
                return origin.equals(FIRST) ? Optional.empty() : Optional.of(FIRST.version());
            }
        }));
        deploy(FIRST);
        snapshot("monday");
        restore = Replacement.of(Job.Type.RESTORE, namespace, "monday", "");
    }

    private void deploy(Origin origin) throws IOException {
        installed = origin;
        a.service.setOrigin(Set.of(original.volume()), origin);
    }

    @Test
    void aRestoreUnderAnotherVersionNeedsItsOwnConfirmationAndKeepsTheOrigin() throws IOException {
        Plan matching = a.replacements.prepare(restore).plan();
        deploy(SECOND);
        assertThat(a.service.originsInUse()).containsExactlyInAnyOrder("first", "second");

        Plan plan = a.replacements.prepare(restore).plan();
        assertThat(plan.warnings()).anyMatch(text -> text.contains("Another version"));
        assertThat(plan.fingerprint()).isNotEqualTo(matching.fingerprint());
        a.replacements.start(restore, Approval.of(plan), USER);
        assertThat(a.service.runningReplacement(namespace)).isPresent();
        assertThat(a.service.interruptedClaims(namespace))
                .as("the pods still run during the copy")
                .isEmpty();

        assertThat(finish()).isEmpty();
        assertThat(a.service.current()).extracting(Volumes.Volume::origin).containsExactly(Optional.of(FIRST));
        assertThat(a.service.currentAndReplaced())
                .extracting(Volumes.Volume::id)
                .containsExactly(current().volume(), original.volume());
    }

    @Test
    void anAutomaticRestoreUnderAnotherVersionIsRefused() throws IOException {
        deploy(SECOND);
        powerOff(b);

        assertThatIOException()
                .isThrownBy(() -> a.replacements.startAutomatically(Job.Type.RESTORE, namespace, volume -> true))
                .withMessageContaining("Another version");
    }

    @Test
    void theRefusalOfAnAutomaticRestoreIsShownInAdvanceUntilASnapshotMatches() throws IOException {
        AutoRestoreCheck check = new AutoRestoreCheck(a.agent.group, site.settings, a.reader, a.jobs);
        resources.push(check::close);
        deploy(SECOND);
        assertThat(check.round()).isEqualTo(ReconcileLoop.IDLE);
        assertThat(check.problems()).isEmpty();

        site.set("autoRestore", namespace);
        await().untilAsserted(() -> {
            check.round();
            assertThat(check.problems()).singleElement().asString().contains(original.claim(), "Another version");
        });
        check.round();
        assertThat(comparisons).hasValue(1);

        snapshot("tuesday");
        await().untilAsserted(() -> {
            check.round();
            assertThat(check.problems()).isEmpty();
        });
    }

    @Test
    void onlyTheApplicationsOwnRestoreIsAllowedDuringItsOperation() throws IOException {
        a.replacements.start(restore, Approval.ANY, USER);
        operations = List.of("Upgrade shop");

        a.step(a.steps);

        assertThat(lastJob().progress().failure()).contains("Upgrade shop");
        assertThatIOException()
                .isThrownBy(() -> a.replacements.prepare(restore))
                .withMessageContaining("Upgrade shop");
        Volumes.Restore own = a.service.planRestore(namespace, "monday", claim -> true);
        a.startRunner();
        assertThat(a.service.restore("app-1", namespace, "monday", own.targets(), USER, () -> {}))
                .isEmpty();
    }

    @Test
    void anEtcdRestoreToAnotherVersionNeedsItsOwnPhrase() throws IOException {
        NodeEvacuation storage = new NodeEvacuation(a.reader, a.jobs, a.replacements, a.catalog);
        assertThat(storage.planRestore(Instant.EPOCH).phrase()).isEmpty();

        deploy(SECOND);

        Plan plan = storage.planRestore(Instant.EPOCH);
        assertThat(plan.phrase()).isEqualTo("with-other-versions");
        assertThat(plan.changes()).singleElement().asString().contains(original.claim(), "1.0.0", "2.0.0");
        assertThat(plan.refused()).isEmpty();
    }

    @Test
    void anEtcdRestoreDuringAnUpgradeNeedsThePhrase() {
        operations = List.of("Upgrade shop to 2.0.0");
        Plan plan = new NodeEvacuation(a.reader, a.jobs, a.replacements, a.catalog).planRestore(Instant.now());

        assertThat(plan.phrase()).isEqualTo("with-other-versions");
        assertThat(plan.warnings()).singleElement().asString().contains("Upgrade shop to 2.0.0");
    }
}
