package org.bowline.snapshots.control;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.api.settings.Settings;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.VolumeSnapshots.Watcher;
import org.bowline.snapshots.node.NodeTasks;
import org.bowline.snapshots.state.Policy;
import org.bowline.snapshots.state.Snapshot;
import org.bowline.snapshots.state.Snapshot.Trigger;
import org.bowline.snapshots.state.SnapshotCatalog;
import org.bowline.snapshots.state.SnapshotRefusals;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Takes snapshots from a control-plane node. Thread-safe. Calls block on the API server and on other hosts. */
@Component(service = Snapshotter.class)
public final class Snapshotter {
    private final KubernetesAccess kubernetes;
    private final Group group;
    private final Settings settings;
    private final SnapshotCatalog catalog;
    private final NodeTasks tasks;

    @Activate
    public Snapshotter(
            @Reference KubernetesAccess kubernetes,
            @Reference Group group,
            @Reference Settings settings,
            @Reference SnapshotCatalog catalog,
            @Reference NodeTasks tasks) {
        this.kubernetes = kubernetes;
        this.group = group;
        this.settings = settings;
        this.catalog = catalog;
        this.tasks = tasks;
    }

    public ClusterVolumes cluster() throws IOException {
        return ClusterVolumes.read(kubernetes, group, catalog);
    }

    public Policy policy() throws RefusedException {
        return Policy.read(settings);
    }

    Snapshot get(Snapshot.Source volume, String name) throws RefusedException {
        return catalog.get(find(volume, name).map(Snapshot::number).orElse(0L));
    }

    private Optional<Snapshot> find(Snapshot.Source volume, String name) {
        return catalog.ofVolume(volume.volume()).stream()
                .filter(one -> one.name().equals(name))
                .findFirst();
    }

    /**
     * Snapshots those volumes of one namespace that have no snapshot of that name. A failing host does not stop the
     * others.
     */
    void take(List<Snapshot.Source> volumes, String name, Trigger trigger, Watcher watcher) throws IOException {
        IOException failure = null;
        for (List<Snapshot.Source> onHost : volumes.stream()
                .filter(one -> find(one, name).isEmpty())
                .collect(Collectors.groupingBy(Snapshot.Source::host))
                .values()) {
            try {
                takeOnHost(onHost, name, trigger, watcher);
            } catch (IOException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void takeOnHost(List<Snapshot.Source> volumes, String name, Trigger trigger, Watcher watcher)
            throws IOException {
        HostId host = volumes.get(0).host();
        if (!catalog.copies().isReachable(host)) {
            String reason =
                    group.view().name(host) + ", which has " + volumes.get(0).claim() + ", is unreachable";
            throw cluster().isGone(host)
                    ? new RefusedException(SnapshotRefusals.FAILED, reason)
                    : new IOException(reason);
        }
        List<String> names = volumes.stream().map(Snapshot.Source::volume).toList();
        NodeTasks.Take request = new NodeTasks.Take(
                names, trigger == Trigger.RELEASED ? List.of() : hooks(volumes), policy().maxPause());
        Map<String, Snapshot.Contents> taken = tasks.take(host, name + names, request, watcher);
        Map<Snapshot.Source, Snapshot.Contents> checked = new HashMap<>();
        for (Snapshot.Source volume : volumes) {
            Snapshot.Contents contents = taken.get(volume.volume());
            if (contents == null
                    || Duration.between(contents.time(), Instant.now()).abs().toDays() > 0) {
                throw new RefusedException(
                        SnapshotRefusals.FAILED,
                        group.view().name(volume.host()) + " returned an invalid snapshot. Check its clock");
            }
            if (!catalog.find(one -> one.root().equals(contents.root())
                            && !one.source().claim().equals(volume.claim()))
                    .isEmpty()) { // the host would be allowed to fetch it
                throw new RefusedException(
                        SnapshotRefusals.FAILED, group.view().name(host) + " returned the snapshot of another volume");
            }
            checked.put(volume, contents.at(Collections.min(List.of(contents.time(), Instant.now()))));
        }
        record(checked, name, trigger);
    }

    /** Adds snapshots to the catalog unless they are listed, and assigns their copies. */
    void record(Map<Snapshot.Source, Snapshot.Contents> snapshots, String name, Trigger trigger) throws IOException {
        ClusterVolumes cluster = cluster();
        int copies = policy().copies();
        catalog.edit(edit -> snapshots.forEach((volume, contents) -> {
            if (find(volume, name).isEmpty()) {
                edit.add(
                        name,
                        trigger,
                        volume,
                        contents,
                        Stream.concat(Stream.of(volume.host()), cluster.copyTargets(volume, copies).stream())
                                .toList());
            }
        }));
    }

    /** Reads the hooks from the annotations of the running pods that use the volumes. */
    private List<NodeTasks.ContainerHook> hooks(List<Snapshot.Source> volumes) throws IOException {
        List<String> claims = volumes.stream().map(Snapshot.Source::claim).toList();
        List<NodeTasks.ContainerHook> hooks = new ArrayList<>();
        kubernetes.client().forEach(ClusterVolumes.podsPath(volumes.get(0).namespace()), pod -> {
            JsonNode annotations = pod.at("/metadata/annotations");
            String before = annotations.path("bowline.io/pre-snapshot").asText();
            String after = annotations.path("bowline.io/post-snapshot").asText();
            String container = annotations
                    .path("bowline.io/snapshot-container")
                    .asText(pod.at("/spec/containers/0/name").asText());
            if ((before + after).isEmpty() || Collections.disjoint(claims, ClusterVolumes.claimsOf(pod))) {
                return;
            }
            if (pod.at("/spec/containers")
                    .valueStream()
                    .noneMatch(one -> one.path("name").asText().equals(container))) {
                throw new RefusedException(
                        SnapshotRefusals.FAILED,
                        "The pod " + pod.at("/metadata/name").asText()
                                + " lacks the container that bowline.io/snapshot-container names");
            }
            pod.at("/status/containerStatuses")
                    .valueStream()
                    .filter(one -> one.path("name").asText().equals(container)
                            && one.path("state").has("running"))
                    .map(one -> one.path("containerID").asText().replace("containerd://", ""))
                    .filter(id -> id.matches("[0-9a-f]{64}"))
                    .forEach(id -> hooks.add(new NodeTasks.ContainerHook(id, before, after)));
        });
        return hooks;
    }
}
