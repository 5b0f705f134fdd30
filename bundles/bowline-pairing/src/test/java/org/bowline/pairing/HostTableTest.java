package org.bowline.pairing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Slice;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.HostRow.Cell;
import org.bowline.pairing.state.PairingSliceValue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostTableTest {
    private static final String SYNCED =
            "{\"revision\":%d,\"state\":\"synced\",\"percent\":100,\"reason\":\"\",\"fix\":\"\","
                    + "\"missing\":{},\"later\":\"a future field\"}";

    @TempDir
    Path data;

    private Lan lan;
    private TestAgent a;
    private TestAgent b;

    @BeforeEach
    void leaderAndFollower() throws IOException {
        lan = new Lan(data);
        a = lan.host("zeta");
        b = lan.host("beta");
        b.link(a.lead());
    }

    @AfterEach
    void end() throws IOException {
        lan.close();
    }

    @Test
    void aStandaloneHostListsOnlyItself() throws IOException {
        TestAgent c = lan.host("c");

        HostRow row = c.pairing().hosts().get(0);

        assertThat(c.pairing().hosts()).hasSize(1);
        assertThat(row.self()).isTrue();
        assertThat(row.leader()).isFalse();
        assertThat(row.status()).isEqualTo(HostRow.Status.READY);
        assertThat(row.addresses()).containsExactly("127.0.0.1");
        assertThat(row.uiPort()).isEqualTo(5080);
        assertThat(row.health().state()).isEqualTo("healthy");
        assertThat(row.cannotUnlink().map(Reason::refusal)).contains(Refusal.NOT_FOLLOWER);
    }

    @Test
    void rowsAreSortedLeaderFirstThenByName() throws IOException {
        lan.host("alpha").link(a.token());

        assertThat(b.pairing().hosts()).extracting(HostRow::name).containsExactly("zeta", "alpha", "beta");
    }

    @Test
    void unlinkIsOfferedWhereItIsAllowed() {
        assertThat(row(a, "zeta").cannotUnlink().map(Reason::refusal)).contains(Refusal.NOT_FOLLOWER);
        assertThat(row(a, "beta").cannotUnlink()).isEmpty();
        assertThat(row(b, "beta").cannotUnlink()).isEmpty();
        assertThat(row(b, "zeta").cannotUnlink().map(Reason::refusal)).contains(Refusal.NOT_FOLLOWER);
    }

    @Test
    void aHostWithoutAContentReportIsNotSynced() {
        assertThat(row(a, "beta").content().state()).isEqualTo("not-synced");
        assertThat(row(a, "beta").content().reason()).contains("not reported");
    }

    @Test
    void aHostIsSyncedOnlyIfItsReportCoversTheLatestContent() throws IOException {
        Slice<PairingSliceValue> catalog = a.group.slice("content", PairingSliceValue.class);
        long newest = a.group.commit(Commit.of(TestAgent.OPERATOR, catalog.put("item", new PairingSliceValue(a.id()))));

        publish(b, "content", String.format(SYNCED, newest - 1));
        assertThat(row(a, "beta").content().state()).isEqualTo("syncing");
        assertThat(row(a, "beta").content().reason()).isNotBlank();

        publish(b, "content", String.format(SYNCED, newest));
        assertThat(row(a, "beta").content()).isEqualTo(new Cell("synced", 100, "", ""));
    }

    @Test
    void aSyncProblemIsShownWithItsReasonAndFix() {
        publish(
                b,
                "content",
                "{\"revision\":9,\"state\":\"not-synced\",\"percent\":41,\"reason\":\"disk full\","
                        + "\"fix\":\"free some\",\"missing\":{}}");

        assertThat(row(a, "beta").content()).isEqualTo(new Cell("not-synced", 41, "disk full", "free some"));
    }

    @Test
    void anUnhealthyHostShowsTheReason() {
        publish(b, "health", "{\"state\":\"unhealthy\",\"reason\":\"disk full\",\"fix\":\"free some\"}");

        assertThat(row(a, "beta").health()).isEqualTo(new Cell("unhealthy", 100, "disk full", "free some"));
    }

    @Test
    void aHostThatHasNotLoadedItsGroupIsUnhealthy() {
        publish(b, "health", "{\"state\":\"healthy\",\"reason\":\"\",\"fix\":\"\"}");
        assertThat(row(a, "beta").health().state()).isEqualTo("healthy");

        publish(b, "group", "");

        assertThat(row(a, "beta").health().state()).isEqualTo("unhealthy");
    }

    @Test
    void aHostThatIsRecoveringItsStateIsUnhealthyOnAllTables() {
        publish(b, "restored", "request");

        assertThat(row(a, "beta").health().state()).isEqualTo("unhealthy");
        assertThat(row(b, "beta").health().state()).isEqualTo("unhealthy");
    }

    @Test
    void anUnreachableHostShowsWhenItWasLastSeen() {
        lan.board.reachable(b.id(), false);

        Cell health = row(a, "beta").health();

        assertThat(health.state()).isEqualTo("unreachable");
        assertThat(health.reason()).isEqualTo("since 2026-11-24T12:00:00Z");
        assertThat(health.fix()).isNotBlank();
        assertThat(row(b, "beta").health().state()).as("the host's own view").isEqualTo("healthy");
    }

    @Test
    void theResourcesOfAnUnreachableHostAreUnknown() {
        assertThat(row(a, "beta").resources()).isEmpty();
        publish(b, "resources", """
                {"cpus":4,"cpuPercent":12,"memoryBytes":9,"memoryAvailableBytes":3,"diskBytes":8,"diskFreeBytes":2}""");
        assertThat(row(a, "beta").resources().orElseThrow().cpuPercent()).isEqualTo(12);

        lan.board.reachable(b.id(), false);

        assertThat(row(a, "beta").resources()).isEmpty();
    }

    @Test
    void unreadableReportsAreIgnored() {
        publish(b, "content", "[1, 2");
        publish(b, "health", "{\"state\":\"sleepy\"}");

        assertThat(row(a, "beta").content().state()).isEqualTo("not-synced");
        assertThat(row(a, "beta").health().state()).isEqualTo("healthy");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "null", "{\"state\":null}"})
    void emptyReportsDoNotBreakTheTable(String empty) {
        publish(b, "content", empty);
        publish(b, "health", empty);

        assertThat(row(a, "beta").content().state()).isEqualTo("not-synced");
        assertThat(row(a, "beta").health().state()).isEqualTo("healthy");
    }

    private static HostRow row(TestAgent reader, String name) {
        return reader.pairing().hosts().stream()
                .filter(row -> row.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static void publish(TestAgent agent, String key, String text) {
        agent.presence.publish(key, text.getBytes(StandardCharsets.UTF_8));
    }
}
