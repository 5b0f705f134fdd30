package org.bowline.volumes.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Slice;
import org.bowline.base.json.Json;
import org.bowline.base.process.FileTree;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.KubernetesRefusals;
import org.bowline.testkit.TestServices;
import org.bowline.volumes.TestSite;
import org.bowline.volumes.TestSite.Agent;
import org.bowline.volumes.control.KeyLossWarning;
import org.bowline.volumes.keys.MasterKey;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.tree.TestTree;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyHandoverTest {
    @AutoClose
    TestSite site;

    private final Map<Agent, KeyHandover> handovers = new HashMap<>();
    private volatile List<MasterKey> clusterKeys = List.of(TestTree.MASTER);
    private volatile Optional<RefusalType> driverRefusal = Optional.empty();
    private final CountDownLatch refused = new CountDownLatch(1);
    private Agent a;
    private Agent b;
    private Agent c;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        site = new TestSite(directory, "a", "b", "c");
        a = site.agents.get(0);
        b = site.agents.get(1);
        c = site.agents.get(2);
        list(TestTree.MASTER);
        site.agents.forEach(this::startHandover);
        await().until(() -> a.catalog.copies().reports().size() == 3);
    }

    @AfterEach
    void stop() {
        handovers.values().forEach(KeyHandover::close);
    }

    private void startHandover(Agent host) {
        handovers.put(host, new KeyHandover(host.group, host.peers, driver(host), host.catalog, host.store));
        host.peers.host(handovers.get(host));
    }

    private KubernetesAccess driver(Agent host) {
        return TestServices.proxy(KubernetesAccess.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "clusterId" ->
                clusters(host).get(Cluster.KEY).map(cluster -> cluster.value().id());
            case "watch" -> host.group.watch((Runnable) arguments[0]);
            case "deriveSecrets" -> secrets();
            default -> throw new AssertionError(method);
        });
    }

    private List<byte[]> secrets() throws RefusedException {
        if (driverRefusal.isPresent()) {
            refused.countDown();
            throw new RefusedException(driverRefusal.get(), "No keys");
        }
        return clusterKeys.stream()
                .map(key -> HexFormat.of().parseHex(key.secret()))
                .toList();
    }

    private static Slice<Cluster> clusters(Agent host) {
        return host.group.slice(Cluster.SLICE, Cluster.class);
    }

    private void list(MasterKey key) throws IOException {
        Snapshot.Source source = new Snapshot.Source("shop/data", "pvc-1", a.id);
        Snapshot.Contents contents = new Snapshot.Contents(
                new Digest(Digest.PREFIX + "0".repeat(64)),
                key.derive(source.claim(), a.id).id(),
                Instant.now(),
                0,
                0);
        a.catalog.edit(edit -> edit.add(key.id(), Snapshot.Trigger.MANUAL, source, contents, List.of(a.id)));
    }

    private void setControlPlane(Agent leader, Agent... nodes) throws IOException {
        List<Cluster.Node> all = new ArrayList<>();
        for (Agent host : site.agents) {
            NodeRole role = List.of(nodes).contains(host) ? NodeRole.CONTROL_PLANE : NodeRole.WORKER;
            all.add(new Cluster.Node(
                    host.id, 1, role, false, Cluster.Stage.JOINED, "", 0, host.name, all.size(), false));
        }
        leader.group.commit(Commit.of(Actor.SYSTEM, clusters(leader).put(Cluster.KEY, TestSite.cluster("next", all))));
        leader.group.setDesiredVoters(Stream.of(nodes).map(host -> host.id).collect(Collectors.toSet()));
    }

    private void deleteCluster() throws IOException {
        a.group.commit(Commit.of(Actor.SYSTEM, clusters(a).remove(Cluster.KEY)));
        a.group.setDesiredVoters(Set.of(a.id));
    }

    private static void awaitKeys(Agent host, MasterKey... expected) {
        await().untilAsserted(() -> {
            assertThat(host.store.keys().all()).containsExactlyInAnyOrder(expected);
            assertThat(host.catalog.keyHolders().of(host.id))
                    .isEqualTo(host.store.keys().ids());
        });
    }

    @Test
    void aHostThatLeavesTheControlPlaneDeletesItsKeysOnceAllOthersHaveThem() throws IOException {
        MasterKey older = MasterKey.random();
        site.network.isolate(b.id);
        c.store.keys().add(List.of(older));

        setControlPlane(a, a, b);
        awaitKeys(a, TestTree.MASTER, older);
        awaitKeys(c, TestTree.MASTER, older);

        site.network.heal();
        awaitKeys(c);
        awaitKeys(b, TestTree.MASTER, older);
        assertThat(c.host.data().resolve("snapshot-keys")).isEmptyDirectory();
    }

    @Test
    void aNewClusterOnOtherHostsGetsTheKeysOfTheDeletedOne() throws IOException {
        setControlPlane(a, a);
        awaitKeys(b);
        awaitKeys(c);
        assertThat(a.store.keys().current(driver(a))).isEqualTo(TestTree.MASTER);
        await().until(() -> Files.exists(a.host.data().resolve("snapshot-keys/current")));
        deleteCluster();
        handovers.get(a).close();
        a.stop();
        a.start();
        startHandover(a);
        assertThat(a.store.keys().current(driver(a))).isEqualTo(TestTree.MASTER);

        MasterKey next = MasterKey.random();
        clusterKeys = List.of(next);
        setControlPlane(a, b);

        awaitKeys(b, TestTree.MASTER, next);
        awaitKeys(a);
        awaitKeys(c);
        assertThat(b.store.keys().current(driver(b))).isEqualTo(next);
    }

    @Test
    void aFormerWorkerThatTakesOverGetsTheOldKeysButEncryptsWithANewOne() throws IOException {
        setControlPlane(a, a, b);
        awaitKeys(c);
        deleteCluster();
        site.network.isolate(a.id);

        b.group.onTakeover(c.takeOver(), a.id);

        awaitKeys(c, TestTree.MASTER);
        awaitKeys(b, TestTree.MASTER);
        assertThat(c.store.keys().current(driver(c))).isNotEqualTo(TestTree.MASTER);
    }

    @Test
    void aKeyThatWasGivenUpIsNotCurrentAgainWhenItReturns() throws IOException {
        handovers.values().forEach(KeyHandover::close);
        deleteCluster();
        MasterKeys keys = a.store.keys();
        keys.setCurrent(TestTree.MASTER);

        keys.remove(List.of(TestTree.MASTER));
        keys.add(List.of(TestTree.MASTER));

        assertThat(keys.current(driver(a))).isNotEqualTo(TestTree.MASTER);
    }

    @Test
    void aVoterThatIsBeingRemovedGetsNoNewKey() throws IOException {
        site.setLeaving(Set.of(c.id));
        awaitKeys(c);
        MasterKey next = MasterKey.random();
        clusterKeys = List.of(next, TestTree.MASTER);

        assertThat(a.store.keys().current(driver(a))).isEqualTo(next);

        awaitKeys(b, TestTree.MASTER, next);
        assertThatIOException().isThrownBy(() -> handovers.get(a).send(c.id, clusterKeys));
        assertThat(c.store.keys().all()).isEmpty();
    }

    @Test
    void aWorkerCanNeitherFloodALeaderWithKeysNorChooseTheCurrentOne() throws IOException {
        setControlPlane(a, a);
        List<MasterKey> invented =
                Stream.generate(MasterKey::random).limit(KeyHandover.MAX_KEYS).toList();
        list(invented.get(0));

        assertThatIOException().isThrownBy(() -> handovers.get(c).send(a.id, invented));

        awaitKeys(a, TestTree.MASTER, invented.get(0));
        assertThat(a.store.keys().current(driver(a))).isEqualTo(TestTree.MASTER);
    }

    @Test
    void aDamagedKeyIsReplacedByAnotherLeader() throws IOException {
        MasterKey older = MasterKey.random();
        a.store.keys().add(List.of(older));
        a.store.keys().publish();
        awaitKeys(b, TestTree.MASTER, older);
        handovers.get(b).close();
        b.stop();
        for (Path file : FileTree.children(b.host.data().resolve("snapshot-keys"))) {
            Files.write(file, Json.bytes(MasterKey.random()));
        }

        b.start();
        startHandover(b);

        awaitKeys(b, TestTree.MASTER, older);
    }

    @Test
    void onlyTheLastReachableHolderOfAKeyIsUnlinkedWithAWarning() throws IOException {
        KeyLossWarning warning = new KeyLossWarning(a.group, a.catalog);
        assertThat(warning.unlinkWarnings(b.id)).isEmpty();

        setControlPlane(a, b);
        awaitKeys(a);
        awaitKeys(c);
        b.replicator.close();

        assertThat(warning.unlinkWarnings(b.id)).singleElement().asString().contains("shop/data");
        assertThat(warning.unlinkWarnings(c.id)).isEmpty();
    }

    @Test
    void hostsThatLeaveTheClusterKeepTheirKeysUntilTwoControlPlaneNodesHaveThem() throws IOException {
        site.setLeaving(Set.of(b.id, c.id));
        await().during(Duration.ofMillis(500)).until(() -> !c.store.keys().all().isEmpty());

        site.setLeaving(Set.of(c.id));
        awaitKeys(c);
    }

    @Test
    void aClusterThatIsDeletedDuringARotationLeavesNoCurrentKey() throws IOException {
        Path current = a.host.data().resolve("snapshot-keys/current");
        await().until(() -> Files.exists(current));
        Cluster cluster = clusters(a).get(Cluster.KEY).orElseThrow().value();
        Cluster rotating = cluster.withRotation(cluster.rotation().request());
        a.group.commit(Commit.of(Actor.SYSTEM, clusters(a).put(Cluster.KEY, rotating)));
        await().until(() -> Files.notExists(current));
        assertThat(a.store.keys().current(driver(a))).isEqualTo(TestTree.MASTER);

        deleteCluster();

        assertThat(a.store.keys().current(driver(a))).isNotEqualTo(TestTree.MASTER);
    }

    @Test
    void aNodeThatMissedARotationDoesNotContinueWithItsKeyWhenTheClusterIsDeleted() throws Exception {
        assertThat(keyAfterDeletion(KubernetesRefusals.KEYS_OUTDATED)).isNotEqualTo(TestTree.MASTER);
    }

    @Test
    void aNodeWhoseDriverHasStoppedContinuesWithItsKeyWhenTheClusterIsDeleted() throws Exception {
        assertThat(keyAfterDeletion(Refusal.STARTING)).isEqualTo(TestTree.MASTER);
    }

    /** Restarts the module on a node whose driver refuses to derive keys, and then deletes the cluster. */
    private MasterKey keyAfterDeletion(RefusalType refusal) throws Exception {
        await().until(() -> Files.exists(a.host.data().resolve("snapshot-keys/current")));
        handovers.values().forEach(KeyHandover::close);
        driverRefusal = Optional.of(refusal);
        startHandover(a);
        assertThat(refused.await(30, TimeUnit.SECONDS)).isTrue();
        // The keys are published later in the same round.
        MasterKey other = MasterKey.random();
        a.store.keys().add(List.of(other));
        deleteCluster();
        awaitKeys(a, TestTree.MASTER, other);
        return a.store.keys().current(driver(a));
    }
}
