package org.bowline.site.targets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.bowline.api.content.Digest;
import org.bowline.api.update.ReleaseView;
import org.bowline.api.update.UpdateImpact;
import org.bowline.site.plan.Baseline;
import org.junit.jupiter.api.Test;

class ReleaseTargetTest {
    private static ReleaseView.Part part(String feature, String now, String version) {
        return new ReleaseView.Part(feature, version, Optional.empty(), Optional.of(now), UpdateImpact.HOT);
    }

    private static Comparison compare(boolean allowsDowngrade, ReleaseView.Part... parts) {
        return ReleaseTarget.compare(new ReleaseView(
                new Digest(Digest.PREFIX + "0".repeat(64)),
                "suite",
                "1.0.0",
                1,
                true,
                allowsDowngrade,
                Optional.of("acme"),
                List.of(),
                List.of(parts),
                Optional.empty()));
    }

    @Test
    void aReleaseIsSkippedIfTheSiteIsAheadWithoutHavingRolledItOut() {
        Comparison comparison = compare(false, part("x", "1.10.0", "1.9.0"), part("y", "1.0.0", "1.0.0"));

        assertThat(comparison.differs()).isFalse();
        assertThat(comparison.remarks()).singleElement().asString().contains("skipped");
    }

    @Test
    void aReleaseThatWasBuiltAsADowngradeIsRolledOut() {
        Comparison comparison = compare(true, part("x", "1.1.0", "1.0.0"));

        assertThat(comparison.differs()).isTrue();
        assertThat(Baseline.NONE.localChanges(comparison)).isEmpty();
    }

    @Test
    void aLaterModuleThatTheReleaseWouldReplaceIsALocalChange() {
        Comparison comparison = compare(false, part("x", "1.1.0", "1.0.0"), part("y", "0.9.0", "1.0.0"));

        assertThat(comparison.differs()).isTrue();
        assertThat(Baseline.NONE.localChanges(comparison)).containsExactly("x is 1.1.0, and becomes 1.0.0");
    }

    @Test
    void aReleaseWhoseContentsAreUnknownIsNotSkipped() {
        assertThat(compare(false).differs()).isTrue();
    }
}
