package org.bowline.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.bowline.update.Fleet.ADMIN;
import static org.bowline.update.Fleet.refused;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.content.Digest;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.api.update.RolloutView.State;
import org.bowline.base.trust.TrustRule;
import org.bowline.testkit.PlanLines;
import org.bowline.update.release.ReleaseBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests switching publishers while the group is still running a module signed by the previous publisher. */
class OtherPublisherTest {
    private static final String UNTRUSTED =
            "Roll out bowline-content again from a trusted publisher, because release bowline 0.1.1 is no longer"
                    + " trusted: Claims to be signed by the key %.12s, which this host does not trust for releases";

    @TempDir
    Path base;

    private final ReleaseBuilder.Publisher newco = new ReleaseBuilder.Publisher();
    private Fleet fleet;
    private Fleet.Node leader;
    private Fleet.Node follower;

    @BeforeEach
    void begin() throws Exception {
        fleet = new Fleet(base);
        List<Fleet.Node> group = fleet.group("edge-1", "edge-2");
        leader = group.get(0);
        follower = group.get(1);
        fleet.awaitUpToDate(leader);
        leader.updates()
                .start(fleet.share(new ReleaseBuilder("0.1.1", 2).module("bowline-content", "0.1.1")), 0, ADMIN);
        leader.awaitRollout(State.DONE);
        group.forEach(node -> newco.install(node.publishers, "newco"));
        Files.delete(follower.publishers.resolve("acme.pem"));
    }

    @AfterEach
    void end() {
        fleet.close();
    }

    private Digest next(ReleaseBuilder release) {
        return fleet.share(release.module("bowline-local-ui", "0.1.2").signed(newco));
    }

    @Test
    void theNewPublishersFirstReleaseMustIncludeTheOldModule() throws Exception {
        Files.delete(leader.publishers.resolve("acme.pem"));
        Digest without = next(new ReleaseBuilder("0.1.2", 3));
        await().until(() -> leader.updates().plan(without).refused().isPresent());

        String reason = refused(
                        Refusal.PUBLISHER_UNKNOWN, () -> leader.updates().start(without, 0, ADMIN))
                .detail();

        assertThat(reason).isEqualTo(UNTRUSTED.formatted(fleet.publisher.id()));
        assertThat(leader.updates().plan(without).refused().map(Reason::detail)).contains(reason);
        Digest complete = next(new ReleaseBuilder("0.1.3", 4).module("bowline-content", "0.1.2"));
        leader.updates().start(complete, 0, Set.of(), Approval.accepting(TrustRule.SIGNER_CHANGE), ADMIN);
        leader.awaitRollout(State.DONE);
    }

    @Test
    void replacingAnotherPublishersModuleNeedsConsent() throws Exception {
        Digest release = next(new ReleaseBuilder("0.1.3", 4).module("bowline-content", "0.1.2"));

        Plan plan = leader.updates().plan(release);

        assertThat(PlanLines.of(plan, ""))
                .contains("Signature: Signed by newco")
                .anyMatch(line -> line.startsWith("Uploaded by: "));
        assertThat(plan.consents()).singleElement().asString().contains(TrustRule.SIGNER_CHANGE, "acme");
        assertThatThrownBy(() -> leader.updates().start(release, 0, ADMIN))
                .hasMessageContaining(TrustRule.SIGNER_CHANGE);
    }

    @Test
    void anApplicationVendorCannotSignAgentCode() {
        ReleaseBuilder.Publisher vendor = new ReleaseBuilder.Publisher();
        vendor.install(leader.publishers.resolve("applications"), "vendor");
        Digest release = fleet.share(new ReleaseBuilder("0.1.2", 3)
                .module("bowline-local-ui", "0.1.2")
                .signed(vendor));
        Approval everything = Approval.accepting("unsigned,signer-change");

        refused(Refusal.PUBLISHER_UNKNOWN, () -> leader.updates().start(release, 0, Set.of(), everything, ADMIN));
    }

    @Test
    void aFollowerWithoutTheOldKeyNamesTheUntrustedRelease() throws Exception {
        leader.updates().start(next(new ReleaseBuilder("0.1.2", 3)), 0, ADMIN);

        leader.awaitRollout(State.ENDED);

        assertThat(leader.rollout().reason())
                .contains("edge-2 refused the release: " + UNTRUSTED.formatted(fleet.publisher.id()));
    }
}
