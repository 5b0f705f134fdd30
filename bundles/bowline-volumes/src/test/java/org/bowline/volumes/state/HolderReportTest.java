package org.bowline.volumes.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.bowline.api.peers.Presence;
import org.bowline.base.json.Json;
import org.junit.jupiter.api.Test;

class HolderReportTest {

    @Test
    void aShortenedReportNeverClaimsAMissingCopy() {
        List<Long> missing =
                LongStream.rangeClosed(1, 100).map(number -> 2 * number).boxed().toList();

        HolderReport report = new HolderReport("g".repeat(16), 0, 201, missing, 0, 0, false, "x".repeat(999));

        assertThat(missing).noneMatch(report::hasCompleted);
        assertThat(report.hasCompleted(201)).isTrue();
        assertThat(report.hasCompleted(203)).isFalse();
        assertThat(Json.bytes(report)).hasSizeLessThan(Presence.MAX_VALUE);
    }
}
