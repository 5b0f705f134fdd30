package org.bowline.applications.origin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.applications.Fixtures.NEW;
import static org.bowline.applications.Fixtures.SHOP;
import static org.bowline.applications.Fixtures.revision;
import static org.bowline.applications.Fixtures.stored;

import java.time.Instant;
import java.util.List;
import org.bowline.applications.Fixtures;
import org.bowline.applications.helm.Releases.Stored;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.Action;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.ReleaseState;
import org.bowline.volumes.api.Origin;
import org.junit.jupiter.api.Test;

class OriginRulesTest {
    private static final Origin SECOND = new Origin("uid-2", "shop", "shop", "1.0.0", 2, Instant.ofEpochSecond(100));
    private static final Stored LATER = new Stored(SHOP, 3, "deployed", Instant.ofEpochSecond(200), "other", "1");

    private static boolean isAheadOf(Application application, Stored... revisions) {
        return OriginRules.isAhead(SECOND, new ReleaseState(application, List.of(revisions)));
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

    @Test
    void dataIsAheadOfAnEtcdSnapshotFromTheMiddleOfItsUpgrade() {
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
    void aPasswordThatATemplateGeneratedAgainIsReportedWithoutQuotingIt() {
        String secret = "{kind: Secret, metadata: {name: db}, stringData: {password: %s}}";
        Revision first = revision(secret.formatted("hunter22"));

        assertThat(OriginRules.mismatches(SECOND, KeptValues.of(first), first)).isEmpty();
        assertThat(OriginRules.mismatches(SECOND, KeptValues.of(first), revision(secret.formatted("hunter23"))))
                .singleElement()
                .asString()
                .contains("Secrets")
                .doesNotContain("hunter");
    }

    @Test
    void lostValuesAreReported() {
        assertThat(OriginRules.mismatches(SECOND, null, revision()))
                .singleElement()
                .asString()
                .contains("lost");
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
