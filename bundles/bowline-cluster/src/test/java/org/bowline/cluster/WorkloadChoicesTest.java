package org.bowline.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.ClusterView.ProviderOption;
import org.bowline.api.cluster.RoleDriver;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Kind;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;

class WorkloadChoicesTest implements RoleDriver {
    private static final Digest DIGEST = new Digest(Digest.PREFIX + "1".repeat(64));
    private static final CatalogItem ITEM = new CatalogItem(
            DIGEST,
            "web.tar",
            1,
            1,
            Kind.PROVIDER,
            DIGEST,
            TestAgent.ADMIN,
            new TestIdentity().id(),
            Instant.EPOCH,
            List.of(),
            List.of(),
            0,
            "");

    private final List<Digest> parsed = new ArrayList<>();
    private final WorkloadChoices choices = new WorkloadChoices(() -> List.of(this), () -> List.of(ITEM));
    private boolean quarantined;

    @Override
    public String inspect(Optional<Digest> content) throws RefusedException {
        if (content.isEmpty() || quarantined) {
            throw new RefusedException(Refusal.CONTENT_QUARANTINED, "not parsed");
        }
        parsed.add(content.get());
        return "web 1.0";
    }

    @Test
    void contentIsParsedOnceAndOnlyAfterAClientHasAskedForTheList() {
        choices.refresh();
        assertThat(choices.known()).extracting(ProviderOption::title).containsExactly("web.tar");
        assertThat(parsed).isEmpty();

        assertThat(choices.request()).isTrue();
        assertThat(choices.refresh()).isTrue();
        assertThat(choices.known()).extracting(ProviderOption::title).containsExactly("web 1.0");

        assertThat(choices.request()).isFalse();
        assertThat(choices.refresh()).isFalse();
        assertThat(parsed).containsExactly(DIGEST);
    }

    @Test
    void contentThatWasQuarantinedIsInspectedAgain() {
        quarantined = true;
        choices.request();
        choices.refresh();
        assertThat(choices.known().get(0).unfit()).isPresent();
        assertThat(choices.refresh()).isFalse();

        quarantined = false;
        assertThat(choices.request()).isTrue();
        choices.refresh();

        assertThat(choices.known().get(0).unfit()).isEmpty();
    }

    @Override
    public String name() {
        return "test";
    }

    @Override
    public RoleState reconcile(Assignment assignment) {
        throw new AssertionError("listing choices must not run anything");
    }

    @Override
    public Optional<Reason> health() {
        return Optional.empty();
    }

    @Override
    public void stop(boolean erase) {
        throw new AssertionError("listing choices must not stop anything");
    }
}
