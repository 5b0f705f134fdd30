package org.bowline.content.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.content.ContentReport;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.base.json.Json;
import org.bowline.content.catalog.DesiredContent;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;

class ContentReporterTest {
    private final Member self = member("a");
    private final MemoryGroup group = new MemoryGroup(new MemoryGroup.World(), self);
    private final MemoryPresence presence = new MemoryPresence(new MemoryPresence.Board(), self.id(), "boot");
    private HostContentStatus status = syncing(1);
    private long free = 1 << 30;
    private long millis;
    private int reads;
    private final ContentReporter reporter =
            new ContentReporter(presence, item -> read(), () -> free, () -> millis * 1_000_000);

    @Test
    void progressAndFreeSpaceArePublishedOnceASecond() {
        changedAt(0);
        Optional<String> freeBefore = published(HostContentReports.FREE);
        status = syncing(2);
        free /= 2;

        assertThat(changedAt(900)).isEqualTo(Duration.ofMillis(100));
        assertThat(published().percent()).isEqualTo(1);
        assertThat(published(HostContentReports.FREE)).isEqualTo(freeBefore);

        reportAt(1000);
        assertThat(published().percent()).isEqualTo(2);
        assertThat(published(HostContentReports.FREE)).isNotEqualTo(freeBefore);
    }

    @Test
    void inALargeGroupProgressIsPublishedEveryThreeSeconds() throws IOException {
        for (int i = 0; i < 120; i++) {
            group.commit(Commit.of(Actor.SYSTEM, new Change.Admit(member("host-" + i))));
        }
        changedAt(0);
        status = syncing(2);

        reportAt(2999);
        assertThat(published().percent()).isEqualTo(1);
        reportAt(3000);
        assertThat(published().percent()).isEqualTo(2);
    }

    @Test
    void aStateChangeIsPublishedImmediately() {
        changedAt(0);

        status = new HostContentStatus(HostContentStatus.State.NOT_SYNCED, 1, 99, "", 0, "The store is full", "Retire");
        changedAt(1);
        assertThat(published().state()).isEqualTo(HostContentStatus.State.NOT_SYNCED);

        status = HostContentStatus.SYNCED;
        changedAt(2);
        assertThat(published().state()).isEqualTo(HostContentStatus.State.SYNCED);
    }

    @Test
    void nothingIsComputedWhileOnlyOtherHostsChange() {
        status = HostContentStatus.SYNCED;
        changedAt(0);
        reads = 0;

        reportAt(5000);

        assertThat(reads).isZero();
    }

    private Duration changedAt(long time) {
        reporter.changed();
        return reportAt(time);
    }

    private Duration reportAt(long time) {
        millis = time;
        return reporter.report(
                new DesiredContent(group.view(), Map.of(CatalogEntries.digest(1), CatalogEntries.entry(1))));
    }

    private HostContentStatus read() {
        reads++;
        return status;
    }

    private HostContentStatus published() {
        return published(ContentReport.KEY)
                .flatMap(text -> Json.parse(text, ContentReport.class))
                .orElseThrow()
                .status(CatalogEntries.entry(1).value(), CatalogEntries.entry(1).revision());
    }

    private Optional<String> published(String key) {
        return presence.reports().get(self.id()).text(key);
    }

    private static HostContentStatus syncing(int percent) {
        return new HostContentStatus(HostContentStatus.State.SYNCING, percent, 1, "b", 7, "", "");
    }

    private static Member member(String name) {
        TestIdentity identity = new TestIdentity();
        return new Member(identity.id(), identity.key(), TestHost.linkableFacts(name), 0);
    }
}
