package org.bowline.cli.pack;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.bowline.base.release.AgentDescriptor;
import org.bowline.base.release.ReleaseManifest;
import org.junit.jupiter.api.Test;

/** Covers the rules for the releases that one site file may list. */
class ReleaseOrderTest {
    @Test
    void twoAgentsWithDifferentNamesAreRefused() {
        assertThatThrownBy(() -> PackSite.requireCanFollow(agent("suite", 1, false), agent("hotfix", 2, false)))
                .hasMessageContainingAll("suite", "hotfix", ReleaseManifest.AGENT_FEATURE);
    }

    @Test
    void agentsWithTheSameNameMustBeInTheOrderOfTheirSequenceNumbers() {
        assertThatCode(() -> PackSite.requireCanFollow(agent("suite", 1, false), agent("suite", 2, false)))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> PackSite.requireCanFollow(agent("suite", 2, false), agent("suite", 1, false)))
                .hasMessageContaining("lower sequence number");
    }

    @Test
    void aReleaseThatIsMarkedAsADowngradeMayFollowALaterOne() {
        assertThatCode(() -> PackSite.requireCanFollow(agent("suite", 2, false), agent("suite", 1, true)))
                .doesNotThrowAnyException();
    }

    private static ReleaseManifest agent(String name, long sequence, boolean older) {
        String version = "0.1." + sequence;
        List<ReleaseManifest.Entry> files = Stream.of(ReleaseManifest.START, AgentDescriptor.FILE)
                .map(file -> new ReleaseManifest.Entry(ReleaseManifest.AGENT_PREFIX + file, 1, "0".repeat(64)))
                .toList();
        return new ReleaseManifest(
                ReleaseManifest.FORMAT, name, version, sequence, older, true, version, "", List.of(), files);
    }
}
