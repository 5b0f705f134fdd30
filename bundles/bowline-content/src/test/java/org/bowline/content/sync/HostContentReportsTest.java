package org.bowline.content.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentReport;
import org.bowline.api.content.Digest;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Member;
import org.bowline.api.peers.Presence;
import org.bowline.base.json.Json;
import org.bowline.content.catalog.DesiredContent;
import org.bowline.testkit.Fuzz;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostContentReportsTest {
    private static final HostContentStatus STUCK = new HostContentStatus(
            HostContentStatus.State.NOT_SYNCED, 10, 90, "", 0, "The store is full", "Retire content");

    private final TestIdentity self = new TestIdentity();
    private final MemoryGroup group =
            new MemoryGroup(new MemoryGroup.World(), new Member(self.id(), self.key(), TestHost.linkableFacts("a"), 0));

    private DesiredContent desired(int count) {
        Map<Digest, Entry<CatalogItem>> entries = new LinkedHashMap<>();
        for (int i = 1; i <= count; i++) {
            entries.put(CatalogEntries.digest(i), CatalogEntries.entry(i));
        }
        return new DesiredContent(group.view(), entries);
    }

    private Optional<ContentReport> read(byte[] report) {
        return Json.parse(new String(report, StandardCharsets.UTF_8), ContentReport.class);
    }

    private List<HostContentStatus> asRead(ContentReport report, DesiredContent desired) {
        ContentReport read = read(Json.bytes(report)).orElseThrow();
        List<HostContentStatus> holdings = new ArrayList<>();
        desired.entries().values().forEach(entry -> holdings.add(read.status(entry.value(), entry.revision())));
        return holdings;
    }

    @Test
    void listsNoMissingItemsWhenFullySynced() {
        ContentReport report = OwnContentReport.of(desired(3), item -> HostContentStatus.SYNCED);

        assertThat(report.state()).isEqualTo(HostContentStatus.State.SYNCED);
        assertThat(report.percent()).isEqualTo(100);
        assertThat(report.missing()).isEmpty();
        assertThat(report.revision()).isEqualTo(desired(3).newest());
    }

    @Test
    void itemsThatDoNotFitIntoTheReportNeverCountAsSynced() throws Exception {
        DesiredContent desired = desired(40);

        ContentReport report =
                OwnContentReport.of(desired, item -> item.name().endsWith("1") ? HostContentStatus.SYNCED : STUCK);

        assertThat(Json.bytes(report).length).isLessThanOrEqualTo(Presence.MAX_VALUE);
        assertThat(report.state()).isEqualTo(HostContentStatus.State.NOT_SYNCED);
        assertThat(report.reason()).isEqualTo("The store is full");
        assertThat(report.missing()).isNotEmpty();
        List<HostContentStatus> seen = asRead(report, desired);
        assertThat(seen.get(0)).isEqualTo(HostContentStatus.SYNCED);
        assertThat(seen.get(1)).isEqualTo(STUCK);
        assertThat(seen.subList(11, 40)).doesNotContain(HostContentStatus.SYNCED);
    }

    @Test
    void storedItemsCountAsSyncedEvenIfEarlierItemsDoNotFitIntoTheReport() throws Exception {
        DesiredContent desired = desired(30);
        Set<String> stuck = Set.of("bundle 2", "bundle 3", "bundle 5", "bundle 8", "bundle 13");

        ContentReport report =
                OwnContentReport.of(desired, item -> stuck.contains(item.name()) ? STUCK : HostContentStatus.SYNCED);

        assertThat(Json.bytes(report).length).isLessThanOrEqualTo(Presence.MAX_VALUE);
        assertThat(report.missing()).hasSizeBetween(1, 4);
        List<HostContentStatus> seen = asRead(report, desired);
        for (int i = 0; i < 30; i++) {
            boolean held = !stuck.contains("bundle " + (i + 1));
            assertThat(seen.get(i).equals(HostContentStatus.SYNCED)).isEqualTo(held);
        }
    }

    @Test
    void anOlderReleaseDoesNotMistakeOmittedItemsForSynced() throws Exception {
        ContentReport report = OwnContentReport.of(desired(9), item -> STUCK);

        ContentReport read = Json.MAPPER.readValue(Json.bytes(report), ContentReport.class);

        assertThat(read).isEqualTo(report);
        assertThat(read.revision()).isLessThan(10 * (read.missing().size() + 1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"{}", "null", "{\"state\":\"synced\"}", "{\"state\":\"syncing\",\"missing\":{\"sha256:00\":{}}}"
            })
    void aReportWithoutRequiredFieldsIsIgnored(String json) {
        assertThat(read(json.getBytes(StandardCharsets.UTF_8))).isEmpty();
    }

    @Test
    void itemsNewerThanTheReportCountAsSyncing() throws Exception {
        ContentReport report = new ContentReport(20, HostContentStatus.State.SYNCED, 100, "", "", Map.of(), 0, "");
        ContentReport old = read(Json.bytes(report)).orElseThrow();
        List<CatalogItem> items =
                desired(3).entries().values().stream().map(Entry::value).toList();

        assertThat(old.status(items.get(1), 20)).isEqualTo(HostContentStatus.SYNCED);
        assertThat(old.status(items.get(2), 30).state()).isEqualTo(HostContentStatus.State.SYNCING);
    }

    @Test
    void arbitraryReportsAreParsedOrIgnored() {
        ContentReport report = OwnContentReport.of(desired(3), item -> STUCK);

        Fuzz.feed(
                json -> {
                    Optional<ContentReport> read = read(json);
                    read.ifPresent(
                            parsed -> parsed.status(CatalogEntries.entry(1).value(), 1));
                    return read.orElse(null);
                },
                Json.bytes(report));
    }
}
