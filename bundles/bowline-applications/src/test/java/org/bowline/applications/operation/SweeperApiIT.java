package org.bowline.applications.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bowline.applications.Fixtures.SHOP;
import static org.bowline.applications.Fixtures.request;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bowline.api.Actor;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Group;
import org.bowline.api.group.Member;
import org.bowline.applications.ModuleFixture;
import org.bowline.applications.chart.ChartPackage;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.state.OperationData;
import org.bowline.applications.state.Task;
import org.bowline.applications.values.Values;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Timeout(300)
class SweeperApiIT extends ModuleFixture {
    @RegisterExtension
    static final TestApiServer SERVER = new TestApiServer();

    private Duration now = Duration.ZERO;

    SweeperApiIT() {
        super(SERVER);
    }

    @Test
    void onlyWhatIsUnusedInTwoSweepsIsDeleted() throws IOException {
        slice.replaceIdle(slice.get(shop), slice.get(shop));
        for (String operation : List.of("app-0", "app-abandoned")) {
            OperationData.of(Values.NONE, Map.of(), Map.of()).write(api, operation);
        }
        SERVER.awaitState(state -> OperationData.list(state).size() == 2);
        Sweeper sweeper = new Sweeper(kubernetes, slice, data);

        assertThat(sweeper.sweep(new Retention(Map.of(), slice.all()))).isTrue();
        assertThat(slice.all()).hasSize(1);
        assertThat(OperationData.read(api, "app-abandoned")).isPresent();

        Map<ReleaseName, Task> started = Map.of(SHOP, Task.of(SHOP, request(Action.INSTALL, 0)));
        sweeper.sweep(new Retention(started, slice.all()));
        assertThat(slice.all()).isEmpty();
        SERVER.awaitState(state -> OperationData.list(state).equals(List.of("app-0")));
        assertThat(sweeper.sweep(new Retention(started, slice.all()))).isFalse();
    }

    @Test
    void theValuesOfAnOperationThatWasNeverCommittedAreDeleted() throws IOException {
        Sweeper sweeper = new Sweeper(kubernetes, slice, data);
        Retention unchanged = new Retention(Map.of(), List.of());
        sweeper.sweep(unchanged);

        OperationData.of(Values.NONE, Map.of(), Map.of()).write(api, "app-refused");

        await().atMost(Duration.ofSeconds(30)).until(() -> sweeper.sweep(unchanged));
        sweeper.sweep(unchanged);
        assertThat(OperationData.read(api, "app-refused")).isEmpty();
    }

    private Cleanup cleanupOn(Group member) {
        return new Cleanup(
                kubernetes,
                slice,
                operations,
                member,
                packages,
                content.catalog(),
                settings,
                data,
                () -> now.toNanos());
    }

    @Test
    void sweepsAreFiveMinutesApartHoweverOftenTheCleanupIsWoken() throws IOException {
        slice.replaceIdle(slice.get(shop), slice.get(shop));
        try (Cleanup cleanup = cleanupOn(group)) {
            for (int second : List.of(0, 1, 300, 301, 599)) {
                now = Duration.ofSeconds(second);
                assertThat(cleanup.round()).isEqualTo(Duration.ofMinutes(5));
                assertThat(slice.all()).hasSize(1);
            }

            now = Duration.ofSeconds(600);
            cleanup.round();
            assertThat(slice.all()).isEmpty();
        }
    }

    @Test
    void onlyTheLeaderCleansUp() throws IOException {
        TestIdentity identity = new TestIdentity();
        Member member = new Member(identity.id(), identity.key(), TestHost.linkableFacts("b"), 0);
        MemoryGroup follower = new MemoryGroup(world, member);
        group.commit(Commit.of(Actor.SYSTEM, new Change.Admit(member)));
        follower.follow(group.invitation(identity.id()));
        slice.replaceIdle(slice.get(shop), slice.get(shop));
        clusterId = "next";

        try (Cleanup cleanup = cleanupOn(follower)) {
            cleanup.round();
        }

        assertThat(slice.orphans()).hasSize(1);
    }

    @Test
    void removingAPackageThatPodsUseIsRetriedAfterADelay() throws IOException {
        configure(false, 1);
        content.addPackage("3.0.0");
        content.inUse.add("shop-1.0.0.tar");
        List<Digest> installed = packages.all().stream().map(ChartPackage::id).toList();
        slice.replaceIdle(slice.get(shop), slice.get(shop).withPackages(installed));

        try (Cleanup cleanup = cleanupOn(group)) {
            Duration delay = cleanup.round();
            assertThat(delay).isEqualTo(Duration.ofSeconds(30));
            content.inUse.clear();
            cleanup.round();
            assertThat(packages.all()).hasSize(3);

            now = delay;
            cleanup.round();
            assertThat(packages.all()).hasSize(2);
        }
    }

    @Test
    void anExpiredArchiveFromAnotherToolStaysInTheCatalog() throws IOException {
        configure(false, 1);
        content.addForeignChart("3.0.0");
        content.addPackage("4.0.0");
        content.addPackage("5.0.0");
        List<Digest> installed = packages.all().stream().map(ChartPackage::id).toList();
        slice.replaceIdle(slice.get(shop), slice.get(shop).withPackages(installed));

        try (Cleanup cleanup = cleanupOn(group)) {
            cleanup.round();
        }

        assertThat(slice.get(shop).packages()).hasSize(2);
        assertThat(packages.all()).extracting(ChartPackage::version).containsExactly("5.0.0", "4.0.0", "3.0.0");
    }
}
