package org.bowline.applications.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.bowline.applications.Fixtures;
import org.bowline.applications.ModuleFixture;
import org.bowline.applications.model.Action;
import org.bowline.applications.state.Task;
import org.bowline.base.operation.StepAttempt;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.testkit.TestServices;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.bowline.volumes.api.Volumes.Volume;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs without a garbage collector, so that the finalizer shows what would happen to the dependents. */
@Timeout(300)
class WorkloadsApiIT extends ModuleFixture {
    @RegisterExtension
    static final TestApiServer SERVER = new TestApiServer();

    private static final StepAttempt ENDED = () -> {
        throw new IOException("ended");
    };

    WorkloadsApiIT() {
        super(SERVER);
    }

    @Test
    void aStatefulSetIsDeletedWithoutTheClaimsThatItOwns() {
        String yaml = """
                kind: StatefulSet
                metadata: {name: db, namespace: %s}
                spec:
                  selector: {matchLabels: {app: db}}
                  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: db}]}}
                  volumeClaimTemplates:
                    - metadata: {name: data}
                      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
                """.formatted(SERVER.newNamespace());
        Resource<StatefulSet> database = SERVER.client().resource(Fixtures.object(StatefulSet.class, yaml));
        database.create();

        assertThatThrownBy(() -> new Workloads(SERVER.client())
                        .delete(Fixtures.revision(yaml).rendered().workloads(), untilMarked(database)))
                .hasMessage("marked");

        assertThat(database.require().getFinalizers()).containsExactly("orphan");
    }

    @Test
    void aDeploymentIsDeletedWithItsPodsButNotByAnAttemptThatHasEnded() {
        String yaml = """
                kind: Deployment
                metadata: {name: web, namespace: %s}
                spec:
                  selector: {matchLabels: {app: web}}
                  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: web}]}}
                """.formatted(shop.namespace());
        Resource<Deployment> web = api.resource(Fixtures.object(Deployment.class, yaml));
        web.create();
        var workloads = Fixtures.revision(yaml).rendered().workloads();

        assertThatThrownBy(() -> new Workloads(api).delete(workloads, ENDED)).hasMessage("ended");
        assertThat(web.require().isMarkedForDeletion()).isFalse();

        assertThatThrownBy(() -> new Workloads(api).delete(workloads, untilMarked(web)))
                .hasMessage("marked");
        assertThat(web.require().getFinalizers()).containsExactly("foregroundDeletion");
    }

    private static StepAttempt untilMarked(Resource<? extends HasMetadata> workload) {
        return () -> {
            if (workload.require().isMarkedForDeletion()) {
                throw new IOException("marked");
            }
        };
    }

    @Test
    void onlyTheApplicationsVolumesAreRetainedAndOnlyByARunningAttempt() throws IOException {
        provision("other", "other");
        Set<String> own = Set.of(provision("rows", "rows").claim());
        Claims claims = new Claims(kubernetes, data);

        assertThatThrownBy(() -> claims.retainAll(ENDED)).hasMessage("ended");
        claims.retain(own, () -> {});

        assertThat(api.persistentVolumes().list().getItems())
                .extracting(volume -> volume.getSpec().getPersistentVolumeReclaimPolicy())
                .containsExactly("Delete", "Retain");
    }

    @Test
    void aClaimInUseKeepsItsVolumeAndIsNotDeletedByAnAttemptThatHasEnded() throws IOException {
        Volume volume = provision("rows", "rows");
        String yaml = """
                metadata: {name: rows, namespace: %s}
                spec: {volumeName: %s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
                """.formatted(shop.namespace(), volume.id());
        var claim = api.resource(Fixtures.object(PersistentVolumeClaim.class, yaml));
        String uid = claim.create().getMetadata().getUid();
        var bound = api.persistentVolumes().withName(volume.id());
        bound.accept(live -> live.getSpec().getClaimRef().setUid(uid));
        Claims claims = new Claims(kubernetes, data);

        claims.rebind(Set.of(volume.claim()), () -> {});
        assertThatThrownBy(() -> claims.delete(volume, Duration.ZERO, ENDED)).hasMessage("ended");

        assertThat(bound.require().getSpec().getClaimRef().getUid()).isEqualTo(uid);
        assertThat(claim.require().isMarkedForDeletion()).isFalse();

        claim.accept(live -> live.addFinalizer("example.com/in-use"));
        assertThat(claims.delete(volume, Duration.ZERO, () -> {})).isFalse();
    }

    @Test
    void theWorkloadsAreBlamedOnlyIfHelmTimedOutWaitingForThem() throws IOException {
        storeRevision(1, "deployed", "{kind: Deployment, metadata: {name: missing}}");
        Task task = Task.of(shop, Fixtures.request(Action.UPGRADE, 1));

        assertThat(troubleshooter.explain(task, "context deadline exceeded")).contains("did not become ready");
        for (String message : List.of("hook failed: context deadline exceeded", "invalid port")) {
            assertThat(troubleshooter.explain(task, message)).isEqualTo(message);
        }
    }

    @Test
    void eachPodThatIsReplacedExtendsTheTimeoutOfARollout() throws IOException {
        String declared = """
                kind: StatefulSet
                metadata: {name: db, namespace: %s, generation: 1}
                spec: {replicas: 1, updateStrategy: {type: OnDelete}}
                status: {observedGeneration: 1, updateRevision: new}
                """.formatted(shop.namespace());
        String outdated = """
                metadata:
                  name: db-0
                  namespace: %s
                  uid: '%d'
                  resourceVersion: '1'
                  ownerReferences: [{kind: StatefulSet, name: db, controller: true}]
                spec: {containers: [{name: db}]}
                status: {}
                """;
        AtomicLong seconds = new AtomicLong();
        Supplier<ClusterState> withThreePodsInTurn = () -> ClusterState.of(
                Fixtures.object(StatefulSet.class, declared),
                Fixtures.object(Pod.class, outdated.formatted(shop.namespace(), seconds.get() % 3)));
        KubernetesAccess access =
                TestServices.proxy(KubernetesAccess.class, (proxy, method, arguments) -> switch (method.getName()) {
                    case "state" -> withThreePodsInTurn.get();
                    case "nodes" -> List.of();
                    default -> SERVER.client();
                });
        Duration timeout = Duration.ofSeconds(10);

        new RolloutWait(access, Fixtures.revision(declared).rendered(), () -> TimeUnit.SECONDS.toNanos(seconds.get()))
                .await(timeout, seconds::incrementAndGet);

        assertThat(seconds)
                .hasValue(
                        timeout.plus(RolloutWait.MIN_UPTIME.multipliedBy(1 + 3)).toSeconds());
    }
}
