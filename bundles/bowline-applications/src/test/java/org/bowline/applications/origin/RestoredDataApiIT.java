package org.bowline.applications.origin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.bowline.applications.ModuleFixture;
import org.bowline.applications.helm.Releases;
import org.bowline.applications.model.Action;
import org.bowline.applications.state.ReleaseState;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.bowline.volumes.api.Origin;
import org.bowline.volumes.api.Volumes.SavedData;
import org.bowline.volumes.api.Volumes.Volume;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Timeout(300)
class RestoredDataApiIT extends ModuleFixture {
    @RegisterExtension
    static final TestApiServer SERVER = serverWithControllers();

    private Origin first;

    RestoredDataApiIT() {
        super(SERVER);
    }

    @BeforeEach
    void installWithAPassword() throws IOException {
        provision("rows", "rows");
        complete(install("{claims: [rows], password: original}"));
        first = origin();
    }

    private Origin origin() {
        return volumes.get(0).origin().orElseThrow();
    }

    private void restoreFirstAt(Instant time) throws IOException {
        volumes.replaceAll(old -> new Volume(
                old.id(),
                old.claim(),
                old.host(),
                old.hostName(),
                old.linked(),
                old.bytes(),
                time,
                Optional.of(first),
                old.stopped()));
        origins.update(ReleaseState.read(shop, slice, new Releases(kubernetes)));
    }

    @Test
    void restoredDataKeepsItsPasswordForTheNextInstallation() throws IOException {
        complete(upgrade("password: hunter22"));
        restoreFirstAt(Instant.now());

        assertThat(data.requireVolumes().originsInUse()).containsExactly(first.id());
        assertThat(upgrade("").plan().warnings()).anyMatch(text -> text.contains("another value of password"));
        complete(uninstall());
        complete(install(""));
        assertThat(applied()).containsEntry("password", "original");
    }

    @Test
    void restoredDataKeepsItsPasswordAfterTheClockWasSetBack() throws IOException {
        complete(upgrade("password: hunter22"));
        saved.add(new SavedData(volumes.get(0).claim(), "last", Optional.of(origin()), Instant.EPOCH));

        restoreFirstAt(Instant.EPOCH);

        assertThat(origin()).isEqualTo(first);
        assertThat(upgrade("").plan().warnings()).anyMatch(text -> text.contains("another value of password"));
    }

    @Test
    void restoredDataWithTheSamePasswordPassesToTheRunningVersion() throws IOException {
        complete(upgrade(""));
        restoreFirstAt(Instant.now());

        assertThat(origin().version()).isEqualTo("2.0.0");
    }

    @Test
    void restoredDataKeepsItsVersionUntilAStoppedApplicationStarts() throws IOException {
        String warning = "rows: Version 2.0.0 will run on the data of version 1.0.0";
        complete(upgrade(""));
        complete(switchPods(Action.STOP));
        restoreFirstAt(Instant.now());

        assertThat(origin()).isEqualTo(first);
        assertThat(upgrade("").plan().warnings()).contains(warning);
        assertThat(switchPods(Action.START).plan().warnings()).contains(warning);

        complete(switchPods(Action.START));
        origins.updateIdle(SERVER.state());

        assertThat(origin().version()).isEqualTo("2.0.0");
        assertThat(switchPods(Action.START).plan().warnings()).isEmpty();
    }

    @Test
    void aRevisionThatWasDeployedAfterTheRestoreMayChangeThePassword() throws IOException {
        complete(upgrade("password: hunter22"));
        restoreFirstAt(first.created().minusSeconds(1));

        assertThat(origin().version()).isEqualTo("2.0.0");
    }
}
