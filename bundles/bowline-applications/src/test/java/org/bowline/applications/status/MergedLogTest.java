package org.bowline.applications.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.bowline.api.cluster.LogPage;
import org.bowline.applications.model.ApplicationStatus.Pod;
import org.bowline.applications.status.LogQuery.Source;
import org.junit.jupiter.api.Test;

class MergedLogTest {
    private static final Source A = source("a");
    private static final Source B = source("b");

    private static Source source(String pod) {
        return new Source(new Pod("shop", pod, "host", "Running", true, 0, Instant.EPOCH, List.of("web")), "web");
    }

    /** @param lines each starts with the seconds of its time, such as {@code 01.5 text} */
    private static String log(String... lines) {
        return String.join("\n", lines).replaceAll("(?m)^(\\d[\\d.]+)", "2026-01-01T00:00:$1Z");
    }

    private static LogPage page(LogQuery query, int limit, String cursor, String ofA, String ofB) {
        MergedLog log = new MergedLog(query, limit, cursor);
        log.add(A, ofA);
        log.add(B, ofB);
        return log.page();
    }

    @Test
    void theNewestLinesOfAllContainersAreSortedByTime() {
        assertThat(page(LogQuery.ALL, 3, "", log("01 one", "04 four"), log("02 two", "03 three"))
                        .lines())
                .containsExactly("[b/web] two", "[b/web] three", "[a/web] four");
    }

    @Test
    void followingLosesNoLineOfAHostWhoseClockIsBehindAndRepeatsNone() {
        LogPage first = page(LogQuery.ALL, 10, "", log("50 old"), log("01.1 old", "log rotated"));
        LogPage second =
                page(LogQuery.ALL, 10, first.cursor(), log("50 old"), log("01.1 old", "01.2 new", "log rotated"));

        assertThat(first.lines()).hasSize(3).last().isEqualTo("[b/web] log rotated");
        assertThat(second.lines()).containsExactly("[b/web] new");
    }

    private static LogPage outage(String cursor) {
        MergedLog log = new MergedLog(LogQuery.ALL, 10, cursor);
        log.addUnavailable(A, "host is unreachable");
        return log.page();
    }

    @Test
    void eachOutageOfAFollowedLogIsNotedOnceAndKeepsItsPosition() {
        LogPage first = outage(page(LogQuery.ALL, 10, "", log("01 old"), "").cursor());
        LogPage second = outage(first.cursor());
        LogPage recovered = page(LogQuery.ALL, 10, second.cursor(), log("01 old", "02 new"), "");

        assertThat(first.lines()).containsExactly("[a/web] host is unreachable");
        assertThat(second.lines()).isEmpty();
        assertThat(recovered.lines()).containsExactly("[a/web] new");
        assertThat(outage(recovered.cursor()).lines()).isEqualTo(first.lines());
    }

    @Test
    void aCarriageReturnDoesNotEndALine() {
        assertThat(page(LogQuery.ALL, 10, "", log("01 half\r done"), log("02 next"))
                        .lines())
                .containsExactly("[a/web] half done", "[b/web] next");
    }

    @Test
    void aSearchIgnoresCaseAndAMalformedCursor() {
        LogQuery errors = new LogQuery("", "", false, "Error");

        assertThat(page(errors, 10, "at,x_y,_", log("01 an ERROR", "02 fine"), log("03 error"))
                        .lines())
                .containsExactly("[a/web] an ERROR", "[b/web] error");
    }
}
