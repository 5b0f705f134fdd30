package org.bowline.driver.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.THIRD;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.group.Group;
import org.bowline.api.peers.Peers;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.bowline.driver.kubernetes.model.TestObjects;
import org.bowline.driver.kubernetes.volume.Volumes;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.TestServices;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Erases a volume of the first node, whose cache has not seen any object yet. */
class KubernetesVolumesApiIT {
    private static final String NAME = "pvc-" + "a".repeat(36);
    private static final String CLAIM = "default/db";

    @RegisterExtension
    static final TestApiServer SERVER = new TestApiServer();

    private final KubernetesClient api = SERVER.client();
    private final TestCluster cluster = new TestCluster();
    private final MemoryAudit audit = new MemoryAudit(FIRST.host());
    private final Peers unreachable = TestServices.proxy(Peers.class, (self, method, arguments) -> {
        throw new IOException("no route to host");
    });
    private final Volumes volumes;
    private final KubernetesVolumes service;
    private final Path data;
    private Optional<ClusterState> cache = Optional.of(ClusterState.of());

    KubernetesVolumesApiIT(@TempDir Path root) throws IOException {
        volumes = new Volumes(cluster.group, cluster.reports(FIRST).presence(), unreachable, root);
        service = serviceOver(volumes);
        data = Path.of(
                volumes.create(FIRST.host(), NAME, CLAIM, cluster.spec(FIRST).assignment()));
        await().until(() -> !volumes.all().isEmpty());
    }

    @AfterEach
    void close() {
        volumes.close();
    }

    private KubernetesVolumes serviceOver(Volumes source) {
        return new KubernetesVolumes(
                () -> Optional.of(cluster.stored()), () -> cache, () -> api, source, cluster.group, audit);
    }

    private Resource<PersistentVolume> createObject(String phase) {
        PersistentVolume object =
                api.resource(TestObjects.volume(NAME, "db", phase, 2020)).create();
        object.getStatus().setPhase(phase);
        return api.resource(api.resource(object).updateStatus());
    }

    private void assertKept(KubernetesVolumes from, String name, String confirmation, String code) {
        assertThatThrownBy(() -> from.deleteVolume(name, confirmation, Actor.SYSTEM))
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        e -> assertThat(e.reason().code()).isEqualTo(code));
        assertThat(data).exists();
    }

    private String state() {
        return service.volumes().get(0).state();
    }

    @Test
    void aReleasedVolumeIsErasedWithItsObjectOnceItIsConfirmedAndNotReserved() throws IOException {
        Resource<PersistentVolume> object = createObject("Released");
        assertKept(service, "other", CLAIM, "not-found");
        Subscription reservation = service.reserve(() -> Set.of(NAME));
        assertThat(state()).isEqualTo("reserved");
        assertKept(service, NAME, CLAIM, "volume-reserved");

        reservation.close();
        assertKept(service, NAME, CLAIM, Refusal.STARTING.code());
        service.reserve(Set::of);
        assertKept(service, NAME, "yes", "not-confirmed");
        service.deleteVolume(NAME, CLAIM, Actor.SYSTEM);

        assertThat(data).doesNotExist();
        assertThat(object.require().isMarkedForDeletion()).isTrue();
        assertThat(audit.events()).hasSize(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Bound", "Available"})
    void aClaimProtectsItsVolumeBeforeItIsCached(String phase) {
        createObject(phase);
        api.resource(TestObjects.claim("db", FIRST)).create();
        service.reserve(Set::of);

        assertThat(state()).isEqualTo("released");
        assertKept(service, NAME, CLAIM, "volume-in-use");
    }

    @Test
    void aVolumeOutsideTheClusterIsErasedWithoutChangingKubernetes() throws IOException {
        Resource<PersistentVolume> object = createObject("Bound");
        cache = Optional.empty();
        assertThat(state()).isEqualTo("unknown");
        cluster.id = "next";
        assertThat(state()).isEqualTo("detached");
        cluster.id = TestCluster.ID;
        cluster.nodes.remove(FIRST);

        service.deleteVolume(NAME, CLAIM, Actor.SYSTEM);

        assertThat(data).doesNotExist();
        assertThat(object.require().isMarkedForDeletion()).isFalse();
    }

    @Test
    void nothingIsErasedWithoutAQuorum() throws IOException {
        cluster.group.setDesiredVoters(Set.of(FIRST.host(), SECOND.host(), THIRD.host()));
        cluster.group.loseLeader(Optional.of(Group.LEADER_LOST_TIMEOUT));

        assertKept(service, NAME, CLAIM, Refusal.MAJORITY_LOST.code());
    }

    @Test
    void erasingNeedsAReachableHostAndARequestFromAVoter(@TempDir Path root) throws IOException {
        Resource<PersistentVolume> object = createObject("Released");
        MemoryGroup follower = new MemoryGroup(cluster.world, TestCluster.member(WORKER));
        follower.follow(cluster.group.invitation(WORKER.host()));
        Volumes remote = new Volumes(follower, cluster.reports(WORKER).presence(), unreachable, root);
        try {
            KubernetesVolumes onWorker = serviceOver(remote);
            onWorker.reserve(Set::of);
            assertKept(onWorker, NAME, CLAIM, "volume-not-erased");
            assertThat(object.require().isMarkedForDeletion()).isFalse();
            assertThatIOException()
                    .isThrownBy(
                            () -> remote.erase(new Volumes.HostVolume(NAME, CLAIM, TestCluster.ID, WORKER.host(), 0)))
                    .withMessageContaining("not a leader");
        } finally {
            remote.close();
        }
    }
}
