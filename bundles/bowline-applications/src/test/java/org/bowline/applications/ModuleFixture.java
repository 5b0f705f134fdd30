package org.bowline.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.core.ThrowingRunnable;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Member;
import org.bowline.api.peers.Presence;
import org.bowline.api.plan.Approval;
import org.bowline.applications.chart.Packages;
import org.bowline.applications.helm.Helm;
import org.bowline.applications.helm.Releases;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.DeployRequest;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.operation.ApplicationSettings;
import org.bowline.applications.operation.OperationSteps;
import org.bowline.applications.operation.Troubleshooter;
import org.bowline.applications.origin.Origins;
import org.bowline.applications.origin.ValueFiles;
import org.bowline.applications.plan.ClusterCheck;
import org.bowline.applications.plan.DataCheck;
import org.bowline.applications.plan.ImageCheck;
import org.bowline.applications.plan.Planner;
import org.bowline.applications.state.ApplicationData;
import org.bowline.applications.state.ApplicationOperations;
import org.bowline.applications.state.ApplicationSlice;
import org.bowline.applications.state.Phase;
import org.bowline.applications.state.Task;
import org.bowline.applications.status.PodLogs;
import org.bowline.applications.status.StatusMonitor;
import org.bowline.base.json.Json;
import org.bowline.base.operation.OperationRunner;
import org.bowline.base.operation.Run;
import org.bowline.base.operation.StepAction;
import org.bowline.base.trust.TrustRule;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.driver.kubernetes.api.NetworkOffer;
import org.bowline.driver.kubernetes.controller.LoadBalancers;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.MemorySettings;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.bowline.testkit.TestImages;
import org.bowline.testkit.TestServices;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.bowline.volumes.api.Volumes;
import org.bowline.volumes.api.Volumes.Volume;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The module's components on a host without a kubelet, with a real API server and Helm. Each test has a namespace. */
public abstract class ModuleFixture {
    static final Actor USER = Actor.SYSTEM;

    private static final int MAX_ATTEMPTS = 40;

    protected final TestContent content = new TestContent();
    protected final MemorySettings settings = new MemorySettings();

    @SuppressWarnings("this-escape") // MemoryVolumes only stores the reference
    final MemoryVolumes snapshots = new MemoryVolumes(this);

    protected final ApplicationData data = new ApplicationData();
    protected final List<Volume> volumes = new CopyOnWriteArrayList<>();
    protected final List<Volumes.SavedData> saved = new CopyOnWriteArrayList<>();
    protected volatile Optional<String> replacement = Optional.empty();
    final Queue<Reason> eraseRefusals = new ConcurrentLinkedQueue<>();
    protected final List<Node> otherNodes = new CopyOnWriteArrayList<>();
    final List<String> editorKubeconfigs = new CopyOnWriteArrayList<>();
    volatile boolean stale;
    protected volatile String clusterId = "cluster";
    volatile Optional<Reason> unavailable = Optional.empty();

    protected final MemoryGroup.World world = new MemoryGroup.World();
    protected Troubleshooter troubleshooter;
    protected KubernetesClient api;
    protected ReleaseName shop;
    protected TestHost host;
    Path kubeconfig;
    protected MemoryGroup group;
    MemoryAudit audit;
    protected KubernetesAccess kubernetes;
    protected ApplicationOperations operations;
    protected ApplicationSlice slice;
    protected Packages packages;
    Releases releases;
    protected StatusMonitor monitor;
    PodLogs logs;
    protected ValueFiles files;
    protected Origins origins;
    protected OperationSteps steps;
    Applications applications;

    private final TestApiServer server;

    protected ModuleFixture(TestApiServer server) {
        this.server = server;
    }

    protected static TestApiServer serverWithControllers() {
        return new TestApiServer(
                "statefulset-controller",
                "daemonset-controller",
                "job-controller",
                "garbage-collector-controller",
                "persistentvolume-binder-controller",
                "persistentvolumeclaim-protection-controller");
    }

    @BeforeEach
    protected void activate(@TempDir Path directory) throws IOException {
        api = server.client();
        kubeconfig = server.kubeconfig();
        shop = new ReleaseName(server.newNamespace(), "shop");
        TestIdentity identity = new TestIdentity();
        host = TestHost.linkable("a", directory.resolve("data"));
        Presence presence = new MemoryPresence(new MemoryPresence.Board(), identity.id(), "boot");
        group = new MemoryGroup(world, new Member(identity.id(), identity.key(), host.facts(), 0));
        audit = new MemoryAudit(identity.id());
        kubernetes = access(new Node("a", identity.id(), "a", "192.0.2.1", false, true, true));
        operations = new ApplicationOperations(group, presence, kubernetes, audit);
        slice = new ApplicationSlice(group, kubernetes, operations);
        packages = new Packages(content, settings, host);
        releases = new Releases(kubernetes);
        monitor = new StatusMonitor(kubernetes, group, slice, operations, releases, data);
        logs = new PodLogs(kubernetes, releases);
        Helm helm = new Helm(kubernetes, host);
        troubleshooter = new Troubleshooter(kubernetes, releases, monitor, logs);
        files = new ValueFiles(host);
        origins = new Origins(kubernetes, slice, operations, releases, data, files);
        steps = new OperationSteps(kubernetes, slice, packages, helm, releases, troubleshooter, data, origins);
        Planner planner = new Planner(
                kubernetes,
                packages,
                new ClusterCheck(kubernetes, helm, releases),
                releases,
                new ImageCheck(content, content.catalog(), presence),
                monitor,
                new DataCheck(data, origins));
        applications = new Applications(kubernetes, slice, operations, group, packages, releases, planner, audit);
        MemoryVolumes excluding = new MemoryVolumes(this); // until a test binds its own
        excluding.excluded = true;
        data.bindVolumes(excluding);
        configure(false, 3);
        content.addImage(Fixtures.digest(1));
        content.addPackage("1.0.0");
        content.addPackage("2.0.0");
    }

    @AfterEach
    protected void deactivate() {
        monitor.close();
    }

    private KubernetesAccess access(Node self) {
        return TestServices.proxy(KubernetesAccess.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "clusterId" -> Optional.of(clusterId).filter(id -> !id.isEmpty());
            case "api" -> {
                RefusedException.throwIf(unavailable);
                yield api;
            }
            case "state" -> {
                RefusedException.throwIf(unavailable);
                yield stale ? server.state().withAge(ClusterState.MAX_AGE) : server.state();
            }
            case "watch" -> server.watch((Runnable) arguments[0]);
            case "network" -> new NetworkOffer(new LoadBalancers(List.of(), Set.of())::preview, Set.of(22), true);
            case "editorKubeconfigs" -> List.copyOf(editorKubeconfigs);
            case "helm" -> TestApiServer.program("helm");
            case "kubeconfig" -> kubeconfig;
            case "nodes" -> Stream.concat(Stream.of(self), otherNodes.stream()).toList();
            default -> throw new UnsupportedOperationException(method.getName());
        });
    }

    protected void enableSnapshots() {
        data.bindVolumes(snapshots);
    }

    protected void configure(boolean requireSignature, int keepVersions) {
        settings.put(TrustRule.SETTING, Map.of("requireSignature", List.of(String.valueOf(requireSignature))));
        settings.put(ApplicationSettings.PID, Map.of("keepVersions", List.of(String.valueOf(keepVersions))));
    }

    /** Selects the last upload of a version by its id, because many tests upload their own variant. */
    DeployRequest request(String version, String values, int timeoutSeconds) {
        return new DeployRequest(
                content.lastUpload(version),
                Optional.empty(),
                Optional.of(shop.namespace()),
                Optional.of(values),
                false,
                Optional.empty(),
                Optional.of(timeoutSeconds));
    }

    protected Applications.Proposal install(String values) throws IOException {
        return applications.install(request("1.0.0", values, 120), USER);
    }

    protected Applications.Proposal upgrade(String values) throws IOException {
        return applications.upgrade(shop, request("2.0.0", values, 120), USER);
    }

    protected Applications.Proposal rollback(boolean withData) throws IOException {
        return applications.rollback(shop, Optional.empty(), withData, Optional.empty(), USER);
    }

    protected Applications.Proposal switchPods(Action action) {
        return applications.switchPods(action, shop, Optional.empty(), USER);
    }

    protected Applications.Proposal uninstall(String... erased) throws IOException {
        return applications.uninstall(shop, List.of(erased), USER);
    }

    protected String start(Applications.Proposal proposal) throws IOException {
        return proposal.start(Approval.accepting("unsigned,signer-change,privileges"))
                .operation();
    }

    protected void complete(Applications.Proposal proposal) throws IOException {
        start(proposal);
        assertThat(finish(steps)).isEmpty();
    }

    /** Runs the started operation to its end, and returns its failure, which is empty if it succeeded. */
    protected String finish(StepAction<Task> action) throws IOException {
        runUntil(action, () -> lastRun().finished());
        return lastRun().progress().failure();
    }

    void advanceTo(Phase phase) throws IOException {
        runUntil(steps, () -> lastRun().state().phase() == phase);
    }

    /** Uses a new runner for each attempt, as after a restart. */
    private void runUntil(StepAction<Task> action, BooleanSupplier done) throws IOException {
        operations.voters().setReady(true);
        for (int attempts = 0; !done.getAsBoolean(); attempts++) {
            assertThat(attempts).as("%s", lastRun()).isLessThan(MAX_ATTEMPTS);
            try (OperationRunner<Task> runner = new OperationRunner<>(operations, action)) {
                runner.attempt(shop.toString());
            }
        }
    }

    protected Run<Task> lastRun() {
        return operations.history(shop.toString()).get(0);
    }

    /** Returns the version and the values that Helm has applied. */
    protected Map<String, String> applied() {
        return api.configMaps()
                .inNamespace(shop.namespace())
                .withName("settings")
                .require()
                .getData();
    }

    /** Provisions a volume for a claim that will be created. */
    protected Volume provision(String claim, String name) {
        Volume volume = new Volume(
                shop.namespace() + "-" + name,
                shop.namespace() + "/" + claim,
                group.view().self(),
                "a",
                Optional.of(1L));
        api.resource(Fixtures.object(PersistentVolume.class, """
                metadata: {name: %s}
                spec:
                  capacity: {storage: 1Mi}
                  accessModes: [ReadWriteOnce]
                  persistentVolumeReclaimPolicy: Delete
                  csi: {driver: example.com, volumeHandle: unused}
                  claimRef: {namespace: %s, name: %s}
                """.formatted(volume.id(), shop.namespace(), claim)))
                .create();
        volumes.add(volume);
        return volume;
    }

    /** Waits until a pod exists, and reports its status as a kubelet would. */
    void report(String name, String status) {
        eventually(() -> {
            Pod pod = api.pods().inNamespace(shop.namespace()).withName(name).require();
            pod.setStatus(Fixtures.object(PodStatus.class, status));
            api.resource(pod).updateStatus();
        });
    }

    protected static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(2)).ignoreExceptions().untilAsserted(assertion);
    }

    protected static String refusal(RefusalType type, ThrowingCallable action) {
        RefusedException refused = catchThrowableOfType(RefusedException.class, action);
        assertThat(refused).as("the refusal %s", type.code()).isNotNull();
        assertThat(refused.refusal()).as(refused.detail()).isEqualTo(type);
        return refused.detail();
    }

    /** Stores a revision of the chart {@code foreign} as another Helm client would, but creates none of its objects. */
    protected void storeRevision(int number, String status, String... objects) throws IOException {
        byte[] release = TestImages.gzip(Json.bytes(Map.of(
                "name",
                shop.name(),
                "namespace",
                shop.namespace(),
                "version",
                number,
                "info",
                Map.of("status", status),
                "chart",
                Map.of("metadata", Map.of("name", "foreign", "version", "0.1.0")),
                "config",
                Map.of("password", "hunter22"),
                "manifest",
                String.join("\n---\n", objects))));
        String yaml = """
                metadata:
                  name: sh.helm.release.v1.shop.v%1$d
                  namespace: %2$s
                  labels: {owner: helm, name: shop, version: '%1$d', status: %3$s}
                type: helm.sh/release.v1
                """;
        Secret secret = Fixtures.object(Secret.class, yaml.formatted(number, shop.namespace(), status));
        secret.setStringData(Map.of("release", Base64.getEncoder().encodeToString(release)));
        api.resource(secret).create();
        server.awaitState(state -> state.secrets()
                .get(shop.namespace(), secret.getMetadata().getName())
                .isPresent());
    }
}
