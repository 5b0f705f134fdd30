package org.bowline.applications.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.applications.Fixtures.NEW;
import static org.bowline.applications.Fixtures.SHOP;
import static org.bowline.applications.Fixtures.stored;

import java.time.Instant;
import java.util.List;
import org.bowline.applications.Fixtures;
import org.bowline.applications.helm.Releases.Stored;
import org.bowline.applications.model.Action;
import org.bowline.applications.state.Application.Finished;
import org.bowline.volumes.api.Origin;
import org.junit.jupiter.api.Test;

class OriginOrderTest {
    private static final Origin SECOND = new Origin("uid-2", "shop", "shop", "1.0.0", 2, Instant.ofEpochSecond(100));
    private static final Stored LATER = new Stored(SHOP, 3, "deployed", Instant.ofEpochSecond(200), "other", "1");

    private static boolean isAheadOf(Application application, Stored... revisions) {
        return OriginOrder.isAhead(SECOND, new ReleaseState(application, List.of(revisions)));
    }

    @Test
    void dataIsAheadOnlyIfHelmKnowsNeitherItsRevisionNorALaterOne() {
        assertThat(isAheadOf(NEW, stored(1, "deployed"))).isTrue();
        assertThat(isAheadOf(NEW, stored(3, "deployed"), stored(2, "superseded")))
                .as("after a step of the clock")
                .isFalse();
        assertThat(isAheadOf(NEW, LATER)).isFalse();
        assertThat(isAheadOf(NEW)).isFalse();
    }

    private static Finished deployed(Action action, int revision, long second) {
        return new Finished(
                Fixtures.request(action, revision - 1), List.of(revision), Instant.ofEpochSecond(second), "");
    }

    @Test
    void dataIsAheadAlthoughTheClockWasSetBackBeforeItsUpgrade() {
        Stored first = new Stored(SHOP, 1, "deployed", Instant.ofEpochSecond(500), "first", "1");
        Application upgraded = NEW.finish(deployed(Action.INSTALL, 1, 510)).finish(deployed(Action.UPGRADE, 2, 110));

        assertThat(isAheadOf(upgraded, first)).isTrue();
    }

    @Test
    void dataIsNotAheadOfALaterInstallationWithALowerNumber() {
        Stored again = new Stored(SHOP, 1, "deployed", Instant.ofEpochSecond(500), "again", "1");
        Application upgraded = NEW.finish(deployed(Action.INSTALL, 1, 10)).finish(deployed(Action.UPGRADE, 2, 110));

        assertThat(isAheadOf(upgraded, again)).as("installed with Helm").isFalse();
        assertThat(isAheadOf(upgraded.finish(deployed(Action.INSTALL, 1, 510)), again))
                .isFalse();
    }

    @Test
    void dataIsAheadOfAnEtcdBackupFromTheMiddleOfItsUpgrade() {
        assertThat(isAheadOf(NEW, stored(2, "pending-upgrade"), stored(1, "deployed")))
                .isTrue();
        assertThat(isAheadOf(NEW, stored(2, "uninstalling"), stored(1, "superseded")))
                .isFalse();
    }

    @Test
    void aFailedUpgradeDoesNotCatchUpWithTheData() {
        assertThat(isAheadOf(NEW.finish(Fixtures.rolledBack(1)), LATER, stored(1, "superseded")))
                .isTrue();
    }

    @Test
    void anUnfinishedRevisionDoesNotInheritTheSuccessOfTheLostOneWithItsNumber() {
        Application upgraded = NEW.finish(Fixtures.succeeded(Action.UPGRADE, 1));
        for (String status : List.of("pending-upgrade", "failed")) {
            Stored again = new Stored(SHOP, 2, status, Instant.ofEpochSecond(200), "again", "1");
            assertThat(isAheadOf(upgraded, again, stored(1, "deployed"))).isTrue();
        }
    }
}
