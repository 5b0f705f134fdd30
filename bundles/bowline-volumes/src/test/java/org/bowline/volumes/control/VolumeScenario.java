package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bowline.volumes.state.Snapshot.Trigger.MANUAL;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Approval;
import org.bowline.base.operation.OperationRunner;
import org.bowline.base.operation.Run;
import org.bowline.base.operation.StepAction;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.testkit.InterruptedSteps;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.bowline.volumes.ApplicationVolumes;
import org.bowline.volumes.SnapshotBackupPart;
import org.bowline.volumes.Snapshots;
import org.bowline.volumes.SpaceMonitor;
import org.bowline.volumes.TestSite;
import org.bowline.volumes.VolumeMonitor;
import org.bowline.volumes.api.Volumes;
import org.bowline.volumes.node.InventoryCollector;
import org.bowline.volumes.node.KeyHandover;
import org.bowline.volumes.node.LocalVolumes;
import org.bowline.volumes.node.NodeTasks;
import org.bowline.volumes.node.VolumeHosts;
import org.bowline.volumes.state.ClaimRecords;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Jobs;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.VolumeInventories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test three hosts, and a new namespace whose claim {@code data} has a volume with one file on host b. */
@Timeout(300)
abstract class VolumeScenario {
    static final Actor USER = new Actor("anna", "rest");

    @RegisterExtension
    static final TestApiServer SERVER =
            new TestApiServer("persistentvolume-binder-controller", "persistentvolumeclaim-protection-controller");

    @TempDir
    Path directory;

    final Deque<AutoCloseable> resources = new ArrayDeque<>();
    KubernetesClient api;
    TestSite site;
    TestDriver driver;
    Components a;
    Components b;
    Components c;
    String namespace;
    Source original;

    /** The module on one host. Jobs advance only through {@link #step} until the controller is started. */
    final class Components {
        final TestSite.Agent agent;
        final HostId id;
        final KubernetesAccess kubernetes;
        final SnapshotCatalog catalog;
        final MemoryAudit audit;
        final Jobs jobs;
        final ClusterReader reader;
        final Snapshotter snapshotter;
        final Replacements replacements;
        final JobSteps steps;
        final Snapshots snapshots;
        final VolumeMonitor monitor;
        final LocalVolumes local;
        final ClaimRecords records;
        final VolumeInventories inventories;
        final VolumeHosts hosts;
        final ClaimBinder binder;
        final VolumeEraser eraser;
        final Volumes service;

        Components(TestSite.Agent agent) {
            this.agent = agent;
            id = agent.id;
            kubernetes = driver.on(id);
            catalog = agent.catalog;
            audit = new MemoryAudit(id);
            local = new LocalVolumes(directory.resolve(agent.name + "-volumes"));
            records = new ClaimRecords(agent.group);
            inventories = new VolumeInventories(agent.group);
            NodeTasks tasks =
                    new NodeTasks(agent.group, agent.peers, kubernetes, catalog, agent.store, agent.replicator, local);
            resources.push(tasks::close);
            agent.peers.host(tasks);
            KeyHandover handover = new KeyHandover(agent.group, agent.peers, kubernetes, catalog, agent.store);
            resources.push(handover::close);
            agent.peers.host(handover);
            jobs = new Jobs(agent.group, agent.presence, kubernetes, audit);
            hosts = new VolumeHosts(
                    agent.group, agent.presence, agent.peers, local, records, jobs, catalog, agent.store);
            resources.push(hosts::close);
            agent.peers.host(hosts);
            resources.push(new InventoryCollector(agent.group, agent.presence, hosts, inventories)::close);
            eraser = new VolumeEraser(kubernetes, agent.group, records, inventories, jobs, hosts, catalog, audit);
            reader = new ClusterReader(kubernetes, agent.group, site.settings, catalog, records, inventories);
            binder = new ClaimBinder(kubernetes, records, hosts, jobs, reader, catalog);
            snapshotter = new Snapshotter(kubernetes, reader, catalog, tasks, agent.store);
            replacements = new Replacements(kubernetes, reader, jobs, tasks);
            steps = new JobSteps(kubernetes, reader, catalog, snapshotter, tasks, hosts, binder, jobs);
            service = new ApplicationVolumes(
                    reader,
                    jobs,
                    replacements,
                    eraser,
                    kubernetes,
                    agent.group,
                    catalog,
                    new SpaceMonitor(agent.group, agent.presence, reader));
            snapshots = new Snapshots(agent.group, catalog, jobs, reader, audit);
            monitor = new VolumeMonitor(
                    kubernetes,
                    agent.group,
                    catalog,
                    jobs,
                    reader,
                    new SpaceMonitor(agent.group, agent.presence, reader));
        }

        void startController() {
            resources.push(
                    new SnapshotController(agent.group, reader, catalog, jobs, snapshotter, replacements, steps)
                            ::close);
        }

        void startClaimController() {
            jobs.voters().setReady(true);
            resources.push(new ClaimController(kubernetes, reader, records, inventories, jobs, binder, catalog)::close);
        }

        void startRunner() {
            OperationRunner<Job> runner = new OperationRunner<>(jobs, steps, InterruptedSteps.FAST);
            resources.push(runner);
            jobs.voters().setReady(true);
            runner.start();
        }

        /** Makes one attempt with a new runner, as after a restart. */
        void step(StepAction<Job> action) throws IOException {
            jobs.voters().setReady(true);
            assertThat(new OperationRunner<>(jobs, action).attempt(namespace)).isTrue();
        }
    }

    @BeforeEach
    void startSite() throws IOException {
        api = SERVER.client();
        site = new TestSite(directory, "a", "b", "c");
        resources.push(site);
        driver = new TestDriver(SERVER, site);
        a = new Components(site.agents.get(0));
        b = new Components(site.agents.get(1));
        c = new Components(site.agents.get(2));
        namespace = SERVER.newNamespace();
        original = createVolume("data");
        await().until(() -> a.catalog.copies().reports().size() == 3);
    }

    @AfterEach
    void stopSite() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    Source createVolume(String claim) throws IOException {
        String name = namespace + "/" + claim;
        api.resource(Fixtures.pending(name, "b")).create();
        a.binder.bind(a.binder.read(name).orElseThrow());
        Source volume = a.records.get(name).orElseThrow().source();
        Files.writeString(rows(volume), "first");
        SERVER.awaitState(state -> state.claims()
                .get(namespace, claim)
                .filter(PersistentVolumes::isBound)
                .isPresent());
        await().until(() -> Files.exists(b.local.link(volume.volume()))
                && a.reader.recorded().find(volume.volume()).orElseThrow().hasFiles());
        return volume;
    }

    PersistentVolume persistentVolume(Source volume) {
        return api.persistentVolumes().withName(volume.volume()).require();
    }

    Resource<PersistentVolumeClaim> claim() {
        return api.persistentVolumeClaims().inNamespace(namespace).withName("data");
    }

    /** Creates a pod. No kubelet confirms its deletion, so it stays terminating until it is deleted by force. */
    Resource<Pod> createPod(String name, String... claims) {
        api.resource(Fixtures.pod(namespace, name, claims)).create();
        SERVER.awaitState(state -> state.pods().get(namespace, name).isPresent());
        return api.pods().inNamespace(namespace).withName(name);
    }

    Path rows(Source volume) {
        return on(volume).local.data(volume.volume()).resolve("rows");
    }

    Components on(Source volume) {
        return Stream.of(a, b, c)
                .filter(host -> host.id.equals(volume.host()))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the volume of the namespace's first bound claim. */
    Source current() throws IOException {
        return a.reader.live().volumes().bound(namespace).get(0);
    }

    /** Takes a snapshot of the original volume, and waits until all hosts have it. */
    Snapshot snapshot(String name) throws IOException {
        a.snapshotter.take(List.of(original), name, MANUAL, () -> {});
        Snapshot snapshot = a.catalog.index().named(original, name).orElseThrow();
        await().until(() -> a.catalog.copies().of(snapshot).size() == 3);
        return snapshot;
    }

    /** Stops the host's reports, cuts it off, and declares it lost. */
    void powerOff(Components host) {
        host.agent.replicator.close();
        site.network.isolate(host.id);
        driver.lost.add(host.id);
        driver.notifyListeners();
    }

    Replacement request(Job.Type type, String node) {
        return Replacement.of(type, namespace, "", node);
    }

    Run<Job> start(Job.Type type, String node) throws IOException {
        return a.replacements.start(request(type, node), Approval.ANY, USER);
    }

    Run<Job> startRestore(String snapshot, String node) throws IOException {
        return a.replacements.start(Replacement.of(Job.Type.RESTORE, namespace, snapshot, node), Approval.ANY, USER);
    }

    Run<Job> lastJob() {
        return a.jobs.history(namespace).get(0);
    }

    void advanceTo(Job.Phase phase) throws IOException {
        while (lastJob().state().phase() != phase) {
            a.step(a.steps);
            assertThat(lastJob().progress().lastError()).isEmpty();
        }
    }

    /** Runs the job to its end, and returns its failure or an empty string. */
    String finish() throws IOException {
        while (!lastJob().finished()) {
            a.step(a.steps);
            assertThat(lastJob().progress().lastError()).isEmpty();
        }
        return lastJob().progress().failure();
    }

    void awaitSuccess() {
        await().until(() -> !a.jobs.history(namespace).isEmpty() && lastJob().finished());
        assertThat(lastJob().progress().failure()).isEmpty();
    }

    SnapshotBackupPart backupPart() {
        SnapshotBackupPart part = new SnapshotBackupPart(
                a.agent.group, a.catalog, a.jobs, a.reader, a.agent.store, a.agent.replicator, a.snapshotter);
        resources.push(part::close);
        return part;
    }
}
