package org.bowline.site.targets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.content.Digest;
import org.bowline.api.update.ReleaseView;
import org.bowline.api.update.UpdateImpact;
import org.bowline.api.update.UpdatesView;
import org.bowline.site.plan.Baseline;
import org.bowline.testkit.FakeClusters;
import org.junit.jupiter.api.Test;

class ReleaseTargetTest {
    private static ReleaseView.Part part(String feature, String now, String version) {
        return new ReleaseView.Part(feature, version, Optional.empty(), Optional.of(now), UpdateImpact.HOT);
    }

    private static Comparison compare(
            String otherAgent, List<ReleaseView.Part> replacements, ReleaseView.Part... parts) {
        var other = new UpdatesView.HostState(
                FakeClusters.ALPHA, "alpha", otherAgent, Map.of(), Optional.empty(), Optional.empty());
        ReleaseView release = new ReleaseView(
                new Digest(Digest.PREFIX + "0".repeat(64)),
                "suite",
                "1.0.0",
                1,
                true,
                Optional.of("acme"),
                List.of(),
                List.of(parts),
                Optional.empty());
        return ReleaseTarget.compare(release, replacements, List.of(other));
    }

    private static List<String> localChanges(String otherAgent, ReleaseView.Part... parts) {
        Comparison comparison = compare(otherAgent, List.of(), parts);
        assertThat(comparison.differs()).isTrue();
        return Baseline.NONE.localChanges(comparison);
    }

    @Test
    void aLaterModuleThatTheReleaseWouldReplaceIsALocalChange() {
        assertThat(localChanges("2.0.0", part("x", "1.10.0", "1.9.0"), part("y", "0.9.0", "1.0.0")))
                .containsExactly("x is 1.10.0, and becomes 1.9.0");
    }

    @Test
    void aHotfixOfAnAppliedReleaseIsShownWithItsVersion() {
        Baseline applied = Baseline.of(compare("", List.of(), part("x", "1.0.0", "1.0.0")));

        assertThat(applied.localChanges(compare("", List.of(), part("x", "1.1.0", "1.0.0"))))
                .containsExactly("x is 1.1.0, and becomes 1.0.0");
    }

    @Test
    void aReleaseDoesNotUndoTheOneThatFollowsItInTheFile() {
        ReleaseView.Part kept = part("y", "1.0.0", "1.0.0");
        ReleaseView.Part x = part("x", "1.9.0", "2.0.0");
        var renamed = new ReleaseView.Part("z", "1.0.0", Optional.of("x"), Optional.of("1.0.0"), UpdateImpact.HOT);

        assertThat(compare("", List.of(part("x", "1.9.0", "1.9.0")), x, kept).differs())
                .isFalse();
        assertThat(compare("", List.of(renamed), x, kept).differs()).isFalse();
        assertThat(compare("", List.of(part("x", "1.9.0", "3.0.0")), x, kept).differs())
                .as("an intermediate version is not skipped")
                .isTrue();
    }

    @Test
    void aLaterAgentOnAnyHostIsALocalChange() {
        ReleaseView.Part agent = part("bowline-agent", "0.1.0", "0.1.1");

        assertThat(localChanges("0.1.2", agent)).containsExactly("bowline-agent is 0.1.2, and becomes 0.1.1");
        assertThat(localChanges("", agent)).isEmpty();
    }

    @Test
    void aReleaseCandidateIsReplacedWithoutConsent() {
        assertThat(localChanges("0.1.0", part("x", "1.2.3.rc1", "1.2.3"))).isEmpty();
    }
}
