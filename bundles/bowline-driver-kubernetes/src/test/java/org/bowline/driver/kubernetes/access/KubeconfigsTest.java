package org.bowline.driver.kubernetes.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bowline.driver.kubernetes.access.TestKubeconfigs.NOW;
import static org.bowline.driver.kubernetes.access.TestKubeconfigs.grant;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Group;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubeconfigsTest {
    private final TestKubeconfigs site = new TestKubeconfigs();
    private final MemoryPresence.Board board = new MemoryPresence.Board();
    private final MemoryAudit audit = new MemoryAudit(FIRST.host());

    KubeconfigsTest() throws IOException {}

    private static Grant request(String role, List<String> namespaces, String lifetime) throws RefusedException {
        return new KubeconfigRequest(
                        "laptop",
                        Optional.ofNullable(role),
                        Optional.ofNullable(namespaces),
                        Optional.ofNullable(lifetime))
                .toGrant(NOW);
    }

    private KubeconfigSweeper sweeper(Group group, String... ended) {
        return new KubeconfigSweeper(
                group, new MemoryPresence(board, group.view().self(), "boot"), audit, Set.of(ended)::contains);
    }

    private List<IssuedKubeconfig> sweep(Instant now, String... ended) throws IOException {
        sweeper(site.cluster.group, ended).sweep(TestCluster.ID, Set.of(), now, 0);
        return site.list().items();
    }

    @Test
    void aRequestDefaultsToClusterAdminWithoutAnExpiry() throws IOException {
        assertThat(request(null, null, null).clusterRole()).isEqualTo("cluster-admin");
        assertThat(request(null, null, null).expiresAt()).isNull();
        assertThat(request("edit", List.of("b", "a", "b"), "24h")).isEqualTo(grant("edit", "a", "b"));
    }

    @Test
    void theEditorsOfANamespaceAreThoseThatNameItAndMayWrite() throws IOException {
        IssuedKubeconfig editor = site.issue(grant("edit", "shop", "other"));
        IssuedKubeconfig admin = site.issue(grant("admin", "shop"));
        site.issue(grant("view", "shop"));
        site.issue(grant("edit", "other"));
        site.issue(grant("admin"));

        assertThat(site.list().editorsOf("shop")).containsExactly(editor.id(), admin.id());
    }

    @Test
    void invalidRequestsAreRefused() {
        assertThatThrownBy(() -> request("cluster-admin", null, null)).isInstanceOf(RefusedException.class);
        assertThatThrownBy(() -> request("edit", List.of(), null)).isInstanceOf(RefusedException.class);
        assertThatThrownBy(() -> request("edit", List.of("../a"), null)).isInstanceOf(RefusedException.class);
        assertThatThrownBy(() -> request("edit", null, "0d")).isInstanceOf(RefusedException.class);
    }

    @Test
    void aGroupUsersKubeconfigOutlivesItsHostButNotItsUser() throws IOException {
        IssuedKubeconfig ofGroup = site.issue(grant("view"), "group:1", SECOND);
        site.issue(grant("view"), "user:2", SECOND);
        site.issue(grant("view"), null, SECOND);
        site.cluster.group.commit(Commit.of(Actor.SYSTEM, new Change.Expel(SECOND.host(), 0)));

        assertThat(sweep(NOW)).containsExactly(ofGroup);
        assertThat(sweep(NOW, "group:1")).isEmpty();
        assertThat(audit.events()).hasSize(3);
    }

    @Test
    void onlyItsOwnHostCanReportTheEndOfALocalAccount() throws IOException {
        IssuedKubeconfig issued = site.issue(grant("view"), "token:1", SECOND);
        new MemoryPresence(board, WORKER.host(), "boot")
                .publish("kubeconfigs-ended", issued.id().getBytes(StandardCharsets.US_ASCII));
        assertThat(sweep(NOW, "token:1")).containsExactly(issued);

        MemoryGroup follower = new MemoryGroup(site.cluster.world, TestCluster.member(SECOND));
        follower.follow(site.cluster.group.invitation(SECOND.host()));
        sweeper(follower, "token:1").report(TestCluster.ID);

        assertThat(sweep(NOW)).isEmpty();
    }

    @Test
    void anEarlyClockSuspendsAKubeconfigAndItsExpiryEndsIt(@TempDir Path data) throws IOException {
        IssuedKubeconfig issued = site.issue(grant("view"));
        Authorization file = new Authorization(site.cluster.group, new NodePaths(data));
        NodeSpec spec = site.cluster.spec(FIRST);

        assertThat(sweep(Instant.EPOCH)).containsExactly(issued);
        assertThat(file.render(spec, Instant.EPOCH)).contains("request.user in []");
        assertThat(file.render(spec, NOW)).contains("request.user in ['" + issued.user());
        assertThat(file.render(spec, issued.grant().expiresAt())).contains("request.user in []");
    }

    @Test
    void aRecordIsRemovedOnlyAfterItHasBeenExpiredWithoutInterruption() throws IOException {
        IssuedKubeconfig issued = site.issue(grant("view"));
        KubeconfigSweeper sweeper = sweeper(site.cluster.group);
        Instant late = NOW.plus(Duration.ofDays(3000));
        long delay = KubeconfigSweeper.EXPIRY_DELAY.toNanos();

        sweeper.sweep(TestCluster.ID, Set.of(), late, 0);
        sweeper.sweep(TestCluster.ID, Set.of(), NOW, 1);
        sweeper.sweep(TestCluster.ID, Set.of(), late, delay);
        sweeper.sweep(TestCluster.ID, Set.of(), late, 2 * delay - 1);
        assertThat(site.list().items()).containsExactly(issued);

        sweeper.sweep(TestCluster.ID, Set.of(), late, 2 * delay);
        assertThat(site.list().items()).isEmpty();
    }

    @Test
    void aKubeconfigEndsWithItsCaOrItsCluster() throws IOException {
        site.issue(grant("view"));
        assertThat(site.store.read("another").items()).isEmpty();

        sweeper(site.cluster.group).sweep(TestCluster.ID, Set.of(TestKubeconfigs.CA), NOW, 0);

        assertThat(site.list().items()).isEmpty();
    }

    @Test
    void aKubeconfigThatATakeoverHasForgottenCountsAsRevoked() throws IOException {
        KubeconfigStore successor = new KubeconfigStore(site.cluster.takeOver(SECOND));
        KubeconfigList lagging = site.list();
        IssuedKubeconfig forgotten = site.issue(grant("admin"));

        assertThat(lagging.covers(forgotten.id())).isFalse();
        assertThat(successor.read(TestCluster.ID).covers(forgotten.id())).isTrue();
        assertThat(successor.read(TestCluster.ID).items()).isEmpty();
    }

    @Test
    void aRevocationHoldsAfterATakeoverThatMissedIt(@TempDir Path data) throws IOException {
        IssuedKubeconfig kept = site.issue(grant("view"));
        IssuedKubeconfig revoked = site.issue(grant("admin"));
        NodeSpec spec = site.cluster.spec(FIRST);
        Authorization before = new Authorization(site.cluster.group, new NodePaths(data));
        assertThat(before.render(spec, NOW)).contains("'" + revoked.user() + "']");
        MemoryGroup successor = site.cluster.takeOver(SECOND);
        site.revoke(revoked);
        before.render(spec, NOW);
        before.save();

        KubeconfigStore store = new KubeconfigStore(successor);
        IssuedKubeconfig later = store.add(TestCluster.ID, grant("view"), kept.owner(), kept.issuer(), Actor.SYSTEM);

        assertThat(store.read(TestCluster.ID).items()).contains(revoked);
        assertThat(new Authorization(successor, new NodePaths(data)).render(spec, NOW))
                .contains("request.user in ['%s', '%s']".formatted(kept.user(), later.user()));
    }

    @Test
    void aRevocationHoldsWhileTheLogIsReplayed(@TempDir Path data) throws IOException {
        site.revoke(site.issue(grant("admin")));
        NodeSpec spec = site.cluster.spec(FIRST);
        Authorization before = new Authorization(site.cluster.group, new NodePaths(data));
        String expected = before.render(spec, NOW);
        before.save();

        site.cluster.group.simulateMissingState(OptionalLong.of(2));

        assertThat(new Authorization(site.cluster.group, new NodePaths(data)).render(spec, NOW))
                .isEqualTo(expected);
    }
}
