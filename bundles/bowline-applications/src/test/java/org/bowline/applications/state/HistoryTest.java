package org.bowline.applications.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.applications.Fixtures.NEW;
import static org.bowline.applications.Fixtures.digest;
import static org.bowline.applications.Fixtures.request;
import static org.bowline.applications.Fixtures.rolledBack;
import static org.bowline.applications.Fixtures.stored;
import static org.bowline.applications.Fixtures.succeeded;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.bowline.applications.Fixtures;
import org.bowline.applications.helm.Releases.Stored;
import org.bowline.applications.model.Action;
import org.bowline.applications.state.Application.Finished;
import org.junit.jupiter.api.Test;

class HistoryTest {
    private static final Application INSTALLED = NEW.finish(succeeded(Action.INSTALL, 0));
    private static final Application FAILED =
            INSTALLED.finish(succeeded(Action.UPGRADE, 1)).finish(rolledBack(2));

    @Test
    void neitherAFailedRevisionNorTheRunningVersionCanBeRestored() {
        List<Stored> revisions = List.of(
                stored(4, "deployed"), stored(3, "superseded"), stored(2, "superseded"), stored(1, "superseded"));

        assertThat(new ReleaseState(FAILED, revisions).restorable())
                .extracting(Stored::number)
                .containsExactly(1);
    }

    @Test
    void theLastGoodRevisionCanBeRestoredAfterAFailureThatWasNotRolledBack() {
        Application stopped = INSTALLED.finish(Fixtures.stoppedAgain(1));

        for (List<Stored> revisions : List.of(
                List.of(stored(2, "failed"), stored(1, "deployed")),
                List.of(stored(2, "deployed"), stored(1, "superseded")))) {
            assertThat(new ReleaseState(stopped, revisions).restorable())
                    .extracting(Stored::number)
                    .containsExactly(1);
        }
    }

    @Test
    void theLastGoodRevisionCanBeRestoredIfNoneIsDeployed() {
        ReleaseState state = new ReleaseState(NEW, List.of(stored(2, "failed"), stored(1, "superseded")));

        assertThat(state.restorable()).extracting(Stored::number).containsExactly(1);
    }

    @Test
    void aFailedUpgradeDoesNotChangeTheInstalledPackage() {
        assertThat(FAILED.installedPackage()).contains(digest(1));
        assertThat(FAILED.packages()).containsExactly(digest(1), digest(0));
        assertThat(rolledBack(2).requestedRevision()).isEqualTo(3);
    }

    @Test
    void theDataOfARevisionIsThatBeforeTheSuccessfulUpgradeThatReplacedIt() {
        Application upgraded = FAILED.finish(succeeded(Action.UPGRADE, 4)).finish(succeeded(Action.ROLLBACK, 5));

        assertThat(upgraded.lastSnapshotOf(1)).contains("snapshot-1");
        assertThat(upgraded.lastSnapshotOf(2)).contains("snapshot-4");
        assertThat(upgraded.lastSnapshotOf(5)).isEmpty();
    }

    @Test
    void aFailedUninstallationKeepsTheRevisionNumbers() {
        Finished failed = new Finished(request(Action.UNINSTALL, 1), List.of(), Instant.EPOCH, "A hook failed");

        assertThat(INSTALLED.finish(failed).creatorOf(1)).isPresent();
    }

    @Test
    void revisionNumbersAreForgottenWithTheirRelease() {
        assertThat(FAILED.finish(succeeded(Action.UNINSTALL, 4)).creatorOf(2)).isEmpty();
        assertThat(FAILED.finish(succeeded(Action.INSTALL, 0)).lastSnapshotOf(1))
                .isEmpty();
    }

    @Test
    void theHistoryKeepsTheNewestFortyOperations() {
        Application application = INSTALLED;
        for (int base = 1; base <= 40; base++) {
            application = application.finish(succeeded(Action.UPGRADE, base));
        }

        assertThat(application.history()).hasSize(40).startsWith(succeeded(Action.UPGRADE, 40));
    }

    @Test
    void aPackageThatIsInstalledAgainBecomesTheMostRecentAndCountsOnce() {
        assertThat(FAILED.finish(succeeded(Action.INSTALL, 0)).packages()).containsExactly(digest(0), digest(1));
    }

    @Test
    void theRevisionOfAnInterruptedAttemptCannotBeRestored() {
        Finished resumed = new Finished(request(Action.UPGRADE, 1), List.of(3, 2), Instant.EPOCH, "");
        List<Stored> revisions = List.of(stored(3, "deployed"), stored(2, "superseded"), stored(1, "superseded"));

        assertThat(new ReleaseState(INSTALLED.finish(resumed), revisions).restorable())
                .extracting(Stored::number)
                .containsExactly(1);
    }

    @Test
    void aRevisionThatARollbackReplacedHasNeitherTheRestoredNorALaterSnapshot() {
        Finished restored = new Finished(request(Action.ROLLBACK, 2, "snapshot-1"), List.of(3), Instant.EPOCH, "");
        Application application =
                INSTALLED.finish(succeeded(Action.UPGRADE, 1)).finish(restored).finish(succeeded(Action.UPGRADE, 3));

        assertThat(application.lastSnapshotOf(2)).isEmpty();
    }

    @Test
    void onlyASuccessfulDeploymentChangesTheSigners() {
        Application application =
                new Application(NEW.cluster(), NEW.release(), List.of(), List.of(), Set.of(), List.of("acme"));
        for (int base = 1; base <= 41; base++) {
            application = application.finish(rolledBack(base));
        }

        assertThat(application.finish(succeeded(Action.UNINSTALL, 42)).signers())
                .containsExactly("acme");
        assertThat(application.finish(succeeded(Action.UPGRADE, 42)).signers()).isEmpty();
    }

    @Test
    void restartsNeitherChangeNorDisplaceWhatIsInstalled() {
        Application installed = NEW.finish(Fixtures.succeeded(Action.INSTALL, 0));
        Application restarted = installed;
        for (int count = 0; count < 50; count++) {
            restarted = restarted.finish(new Application.Finished(
                    Fixtures.request(Action.RESTART, 1), List.of(), Instant.EPOCH, "Too slow"));
        }

        assertThat(restarted.history()).isEqualTo(installed.history());
        assertThat(restarted.packages()).isEqualTo(installed.packages());
        assertThat(restarted.operations()).hasSize(11);
        assertThat(restarted.lastFailure()).isEqualTo("Too slow");
        assertThat(restarted.failuresWithLog()).hasSize(5);
    }
}
