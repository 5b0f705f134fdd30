package org.bowline.update.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.peers.PresenceReport;
import org.bowline.api.update.HostRollout;
import org.bowline.testkit.Fuzz;
import org.junit.jupiter.api.Test;

class HostReportTest {
    private static Optional<HostReport> parse(String report) {
        byte[] value = report.getBytes(StandardCharsets.UTF_8);
        return HostReport.of(new PresenceReport("boot", Map.of(HostReport.KEY, value), Duration.ZERO, true));
    }

    @Test
    void aReportWithoutRequiredFieldsIsIgnored() {
        String valid = "{\"rollout\":\"1-a\",\"set\":\"b\",\"state\":\"done\"}";
        assertThat(parse(valid).map(HostReport::state)).contains(HostRollout.State.DONE);

        for (String broken : List.of(
                "",
                "null",
                "{}",
                valid.replace("rollout", "x"),
                valid.replace("set", "x"),
                valid.replace("state", "x"),
                valid.replace("\"1-a\"", "null"),
                valid.replace("}", ",\"keys\":[null]}"),
                valid.replace("}", ",\"beyond\":{\"a\":null}}"))) {
            assertThat(parse(broken)).as(broken).isEmpty();
        }
    }

    @Test
    void survivesFuzzedReports() {
        Fuzz.feed(
                json -> parse(new String(json, StandardCharsets.UTF_8)),
                new HostReport(
                                "1-a",
                                1,
                                "b",
                                HostRollout.State.STAGING,
                                "The module failed to start",
                                "0.1.0",
                                Map.of("hello", "1.0.0"),
                                List.of("abcdefgh"),
                                64)
                        .bytes());
    }

    @Test
    void reportsInsufficientDiskSpace() {
        String valid = "{\"rollout\":\"1-a\",\"set\":\"b\",\"state\":\"done\"}";
        HostReport tight = parse(valid.replace("}", ",\"free\":64}")).orElseThrow();

        assertThat(tight.lacks(90 << 20).orElseThrow()).contains("91 MB", "64 MB");
        assertThat(tight.lacks(60 << 20)).isEmpty();
        assertThat(parse(valid).orElseThrow().lacks(90 << 20)).isEmpty(); // older agents omit the free space
    }
}
