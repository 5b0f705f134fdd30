package org.bowline.applications.origin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.applications.Fixtures.NEW;
import static org.bowline.applications.Fixtures.revision;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bowline.applications.Fixtures;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.Action;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.Application.Finished;
import org.bowline.volumes.api.Origin;
import org.junit.jupiter.api.Test;

class OriginRulesTest {
    private static final Origin SECOND = new Origin("uid-2", "shop", "shop", "1.0.0", 2, Instant.ofEpochSecond(100));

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

    private static Finished ended(Action action, long second, String failure) {
        return new Finished(Fixtures.request(action, 1), List.of(), Instant.ofEpochSecond(second), failure);
    }

    private static Optional<String> otherVersionAt(long second, Origin origin, Application application) {
        return OriginRules.otherVersionAt(
                Instant.ofEpochSecond(second), "shop/rows", origin, application.withClaims(Set.of("shop/rows")));
    }

    @Test
    void anEtcdBackupHasTheVersionOfTheLastSuccessfulOperationBeforeIt() {
        Origin newer = new Origin("uid-2", "shop", "shop", "2.0.0", 2, Instant.ofEpochSecond(100));
        Application shop = NEW.finish(ended(Action.INSTALL, 10, ""));

        assertThat(otherVersionAt(50, newer, shop)).contains("1.0.0");
        assertThat(otherVersionAt(50, SECOND, shop))
                .as("only the values differ")
                .isEmpty();
        assertThat(otherVersionAt(5, newer, shop)).as("not installed yet").isEmpty();
        assertThat(otherVersionAt(105, newer, shop))
                .as("after an upgrade with Helm")
                .isEmpty();
        assertThat(otherVersionAt(105, newer, shop.finish(ended(Action.UPGRADE, 110, ""))))
                .as("during the upgrade")
                .contains("1.0.0");
        assertThat(otherVersionAt(50, newer, shop.finish(ended(Action.UNINSTALL, 20, ""))))
                .isEmpty();
        assertThat(otherVersionAt(50, newer, shop.finish(ended(Action.UNINSTALL, 20, "It failed"))))
                .contains("1.0.0");
    }
}
