package org.bowline.graphs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.graphs.store.GraphStore;
import org.bowline.graphs.store.Range;
import org.bowline.graphs.store.Subject;
import org.bowline.graphs.store.SubjectKind;
import org.bowline.spi.metrics.UsageHistory.Report;
import org.bowline.spi.metrics.UsageHistory.Row;
import org.bowline.testkit.FakeClusters;
import org.bowline.testkit.TestServices;
import org.bowline.volumes.api.Volumes;
import org.junit.jupiter.api.Test;

class SiteGraphsTest extends GraphsScenario {
    @Test
    void everyHostShowsTheGraphsOfEveryOther() throws IOException {
        nextMinute();

        Graph beta = leader.graphs.ofHost(follower.member.id(), Range.HOUR);
        assertThat(beta).isEqualTo(follower.graphs.ofHost(follower.member.id(), Range.HOUR));
        assertThat(values(beta, "memory")).hasSize(60).endsWith(null, 2048.0);
        assertThat(values(follower.graphs.ofHost(leader.member.id(), Range.MONTH), "memory"))
                .hasSize(360)
                .endsWith(null, 1024.0);
    }

    @Test
    void anApplicationInAnUnknownStateHasAGap() throws IOException {
        shopIs("healthy", "unknown", "down");

        Graph shop = follower.graphs.ofCluster(SubjectKind.APPLICATION, "shop", Range.HOUR);

        assertThat(shop.id()).isEqualTo("shop@retail");
        assertThat(values(shop, "healthy")).endsWith(100.0, null, 0.0);
        assertThat(values(shop, "down")).endsWith(0.0, null, 100.0);
    }

    @Test
    void anAmbiguousApplicationNeedsItsNamespace() throws IOException {
        applications.put("shop@retail", "healthy");
        applications.put("shop@test", "down");

        assertRefused(Refusal.NOT_FOUND, () -> follower.graphs.ofCluster(SubjectKind.APPLICATION, "shop", Range.HOUR));
        assertThat(values(follower.graphs.ofCluster(SubjectKind.APPLICATION, "shop@test", Range.HOUR), "down"))
                .containsOnlyNulls();
    }

    @Test
    void anApplicationBeyondTheLimitIsReportedAsSuch() {
        for (int number = 100; number <= 300; number++) {
            applications.put("app-" + number + "@default", "healthy");
        }
        nextMinute();

        assertRefused(
                Recorder.TOO_MANY, () -> follower.graphs.ofCluster(SubjectKind.APPLICATION, "app-300", Range.HOUR));
    }

    @Test
    void aVolumeHasAGapWhileItsHostIsLostAndKeepsItsHistoryAfterARestore() throws IOException {
        volumeOn(follower, "pvc-1", 5000);
        board.reachable(follower.member.id(), false);
        nextMinute();
        volumeOn(leader, "pvc-2", 4000);
        snapshots.add(new Volumes.SavedData("retail/data", "new", Optional.empty(), now));
        snapshots.add(new Volumes.SavedData("retail/logs", "new", Optional.empty(), now.minusSeconds(1)));
        snapshots.add(new Volumes.SavedData("retail/data", "old", Optional.empty(), now.minus(Duration.ofHours(2))));

        Graph graph = leader.graphs.ofCluster(SubjectKind.VOLUME, "retail/data", Range.HOUR);

        assertThat(values(graph, "size")).endsWith(5000.0, null, 4000.0);
        assertThat(graph.snapshots()).containsExactly(now);
    }

    @Test
    void aFailingModuleCostsOnlyItsOwnGraphs() throws IOException {
        leader.recorder.applicationMetrics = List.of(metrics -> {
            throw new IllegalStateException("being updated");
        });
        volumeOn(leader, "pvc-1", 5000);

        assertThat(values(leader.graphs.ofCluster(SubjectKind.VOLUME, "retail/data", Range.HOUR), "size"))
                .endsWith(5000.0);
    }

    @Test
    void theSummaryCoversHostsApplicationsAndVolumes() throws IOException {
        shopIs("healthy", "degraded", "unknown", "pending", "down");
        applications.put("shop@retail", "healthy");
        volumeOn(leader, "pvc-1", 5000);

        Report report = follower.graphs.summarise("day");

        assertThat(report.missing()).isEmpty();
        assertThat(report.items())
                .extracting(Row::name, Row::metric, Row::average)
                .contains(
                        tuple("alpha", "memory", 1024.0),
                        tuple("beta", "memory", 2048.0),
                        tuple("beta", "received", null),
                        tuple("retail/data", "size", 5000.0));
        assertThat(follower.graphs.summarise("hour").items())
                .extracting(Row::name, Row::metric, Row::average)
                .contains(tuple("shop@retail", "availability", 75.0));
    }

    @Test
    void aFailingVolumesModuleCostsOnlyItsOwnGraphs() throws IOException {
        leader.recorder.volumes = TestServices.proxy(Volumes.class, (self, method, arguments) -> {
            throw new IllegalStateException("being updated");
        });
        shopIs("healthy");

        assertThat(values(leader.graphs.ofCluster(SubjectKind.APPLICATION, "shop", Range.HOUR), "healthy"))
                .endsWith(100.0);
    }

    @Test
    void theSummaryOfAVeryLargeSiteHasWhatIsRecorded() throws IOException {
        for (int number = 0; number < 10_000; number++) {
            volumes.add(new Volumes.Volume("pvc", "retail/data-" + number, leader.member.id(), "", Optional.of(1L)));
        }
        nextMinute();

        Report report = follower.graphs.summarise("hour");

        assertThat(report.items())
                .filteredOn(row -> row.kind().equals("volume"))
                .hasSize(500);
        assertThat(report.missing()).singleElement().asString().contains("500", "10000");
    }

    @Test
    void aLostHostHasTheGraphsOfItsReportsAndThenAGap() throws IOException {
        follower.report(10, 800);
        nextMinute();
        follower.report(95, 50);
        nextMinute();
        board.reachable(follower.member.id(), false);
        nextMinute();

        Graph lost = leader.graphs.ofHost(follower.member.id(), Range.HOUR);

        assertThat(lost.approximate()).isTrue();
        assertThat(lost.recordedOn()).isEqualTo("alpha");
        assertThat(values(lost, "cpuPercent")).endsWith(null, 10.0, 95.0, null);
        assertThat(values(lost, "memory")).endsWith(null, 200.0, 950.0, null);
        assertThat(values(lost, "received")).containsOnlyNulls();

        board.reachable(follower.member.id(), true);
        assertThat(leader.graphs.ofHost(follower.member.id(), Range.HOUR).approximate())
                .isFalse();
    }

    /** A takeover needs nothing else, because the history is stored by host id, and apart from the group's state. */
    @Test
    void aFollowerKeepsTheGraphsOfItsLostLeaderAcrossARestart() throws IOException {
        leader.report(70, 800);
        nextMinute();
        network.isolate(leader.member.id());
        follower.recorder.stop();
        follower.start();

        assertThat(values(follower.graphs.ofHost(leader.member.id(), Range.HOUR), "cpuPercent"))
                .endsWith(70.0);

        board.reachable(leader.member.id(), false);
        assertRefused(
                Refusal.LEADER_UNREACHABLE, () -> follower.graphs.ofCluster(SubjectKind.VOLUME, "a/b", Range.HOUR));
        Report report = follower.graphs.summarise("hour");
        assertThat(report.items())
                .extracting(Row::name, Row::metric, Row::peak)
                .contains(tuple("alpha", "cpuPercent", 70.0));
        assertThat(report.missing()).hasSize(2).first().asString().contains("alpha");
    }

    @Test
    void anImpossibleReportIsAGap() throws IOException {
        follower.report(101, 800);
        nextMinute();
        follower.report(50, -1);
        nextMinute();
        board.reachable(follower.member.id(), false);

        assertThat(values(leader.graphs.ofHost(follower.member.id(), Range.HOUR), "memory"))
                .containsOnlyNulls();
    }

    @Test
    void unknownRangesHostsAndVolumesAreRefused() {
        assertRefused(Refusal.REQUEST_INVALID, () -> leader.graphs.summarise("year"));
        assertRefused(Refusal.HOST_UNKNOWN, () -> leader.graphs.ofHost(FakeClusters.BETA, Range.HOUR));
        assertRefused(Refusal.NOT_FOUND, () -> follower.graphs.ofCluster(SubjectKind.VOLUME, "no/such", Range.HOUR));
    }

    @Test
    void anUnlinkedHostKeepsOnlyItsOwnGraphs() throws IOException {
        follower.recorder.stop();
        try (GraphStore formerVoter = new GraphStore(follower.file(), () -> now)) {
            formerVoter.record(Map.of(
                    new Subject(SubjectKind.APPLICATION, "shop@retail"), Map.of(),
                    new Subject(SubjectKind.VOLUME, "retail/data"), Map.of()));
        }
        follower.start();
        nextMinute();
        follower.recorder.stop();
        follower.start();
        assertThat(savedSubjects(follower)).hasSize(4);

        follower.group.leave();
        nextMinute();

        assertThat(savedSubjects(follower)).containsExactly(follower.member.id().value());
    }

    @Test
    void aLeaderKeepsTheGraphsOfItsApplicationsWhenItsLastFollowerLeaves() throws IOException {
        leader.clusterId = Optional.of("cluster");
        shopIs("healthy");
        applications.clear(); // as while the applications module restarts

        Member member = leader.group.view().member(follower.member.id()).orElseThrow();
        leader.group.commit(Commit.of(Actor.SYSTEM, new Change.Expel(member.id(), member.link())));
        nextMinute();
        shopIs("down");

        assertThat(savedSubjects(leader)).containsExactly(leader.member.id().value(), "shop@retail");
        assertThat(values(leader.graphs.ofCluster(SubjectKind.APPLICATION, "shop", Range.HOUR), "healthy"))
                .endsWith(100.0, null, 0.0);
    }

    private static List<String> savedSubjects(Machine host) throws IOException {
        try (ZipFile zip = new ZipFile(host.file().toFile())) {
            return zip.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.contains("/"))
                    .map(name -> name.split("/", 2)[1])
                    .toList();
        }
    }
}
