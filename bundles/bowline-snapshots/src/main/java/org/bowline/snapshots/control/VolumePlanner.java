package org.bowline.snapshots.control;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.DisplayName;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.snapshots.state.Job;
import org.bowline.snapshots.state.Snapshot;
import org.bowline.snapshots.state.Snapshot.Source;
import org.bowline.snapshots.state.SnapshotCatalog;
import org.bowline.snapshots.state.SnapshotRefusals;
import org.bowline.spi.shell.CommandOutput;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Plans restores and moves without changing anything. Thread-safe. Calls block on the API server. */
@Component(service = VolumePlanner.class)
public final class VolumePlanner {
    private final KubernetesAccess kubernetes;
    private final Group group;
    private final SnapshotCatalog catalog;

    /**
     * @param volumes selects among the bound volumes of the namespace
     * @param snapshot the name of the snapshot to restore; empty for the newest available one
     * @param node the name of the host for the new volumes; empty to choose one
     */
    public record Request(Job.Type type, String namespace, Predicate<Source> volumes, String snapshot, String node) {}

    /** @param effects sentences for the user, without full stops */
    public record Planned(Job.Type type, List<Job.Item> items, List<String> effects) {
        public Job job(String id, Actor actor) {
            return Job.replace(id, type, items, actor);
        }
    }

    @Activate
    public VolumePlanner(
            @Reference KubernetesAccess kubernetes, @Reference Group group, @Reference SnapshotCatalog catalog) {
        this.kubernetes = kubernetes;
        this.group = group;
        this.catalog = catalog;
    }

    /**
     * @throws RefusedException {@code NOT_FOUND}, {@link SnapshotRefusals#NO_COPY} or {@link SnapshotRefusals#NO_NODE}
     */
    public Planned plan(Request request) throws IOException {
        return new Planning(request, ClusterVolumes.read(kubernetes, group, catalog)).run();
    }

    private String name(HostId host) {
        return group.view().name(host);
    }

    private final class Planning {
        private final Request request;
        private final ClusterVolumes cluster;
        private final List<Source> bound;
        private final List<Job.Item> items = new ArrayList<>();
        private final List<String> effects = new ArrayList<>();
        private final Map<String, Set<String>> pods = new TreeMap<>(); // the claims of each

        Planning(Request request, ClusterVolumes cluster) {
            this.request = request;
            this.cluster = cluster;
            bound = cluster.bound(request.namespace());
        }

        Planned run() throws IOException {
            Set<String> claims = new HashSet<>();
            for (Source volume : select()) {
                Set<String> together = mountedWith(volume.claim());
                if (!claims.addAll(together)) {
                    continue;
                }
                List<Source> onHost = bound.stream()
                        .filter(one -> together.contains(one.claim()))
                        .toList();
                if (request.type() == Job.Type.MOVE) {
                    move(onHost);
                } else {
                    restore(onHost);
                }
            }
            pods.values().removeIf(used -> Collections.disjoint(used, claims));
            if (!pods.isEmpty()) {
                effects.add("These pods are replaced: " + String.join(", ", pods.keySet()));
            }
            effects.add("The current volumes are kept on their hosts until you delete them");
            return new Planned(request.type(), items, effects);
        }

        private List<Source> select() throws IOException {
            List<Source> selected = bound.stream().filter(request.volumes()).toList();
            if (selected.isEmpty()) {
                throw new RefusedException(
                        Refusal.NOT_FOUND,
                        "No such claim has a volume; see volume:list. If the application was uninstalled, install it first");
            }
            if (!request.snapshot().isEmpty()) {
                selected = selected.stream()
                        .filter(one -> find(one, request.snapshot()).isPresent())
                        .toList();
            } else if (selected.stream().anyMatch(this::isUnavailable)) { // never revert the healthy ones by default
                selected = selected.stream().filter(this::isUnavailable).toList();
            }
            if (selected.isEmpty()) {
                throw new RefusedException(
                        Refusal.NOT_FOUND,
                        "These volumes have no snapshot named " + DisplayName.sanitise(request.snapshot(), 60)
                                + "; see volume:snapshots");
            }
            kubernetes
                    .client()
                    .forEach(
                            ClusterVolumes.podsPath(request.namespace()),
                            pod -> pods.put(
                                    pod.at("/metadata/name").asText()
                                            + (pod.path("metadata").has("ownerReferences")
                                                    ? ""
                                                    : " (it has no controller, so you must create it again)"),
                                    ClusterVolumes.claimsOf(pod)));
            return selected;
        }

        private boolean isUnavailable(Source volume) {
            return cluster.isGone(volume.host()) || !cluster.copies().isReachable(volume.host());
        }

        /** Adds the other claims of the same pods, which must stay consistent and on one node. */
        private Set<String> mountedWith(String claim) {
            Set<String> claims = new HashSet<>(Set.of(claim));
            for (int before = 0; before < claims.size(); ) {
                before = claims.size();
                pods.values().stream()
                        .filter(used -> !Collections.disjoint(used, claims))
                        .forEach(claims::addAll);
            }
            return claims;
        }

        /** A snapshot of a claim's earlier volume is restored only if the user names it. */
        private Optional<Snapshot> find(Source volume, String snapshot) {
            return catalog
                    .find(one -> one.source().claim().equals(volume.claim())
                            && one.name().equals(snapshot))
                    .stream()
                    .filter(one -> !request.snapshot().isEmpty() || one.source().equals(volume))
                    .findFirst();
        }

        private boolean isAvailable(Snapshot snapshot) {
            return !cluster.copies().of(snapshot).isEmpty();
        }

        private void move(List<Source> volumes) throws IOException {
            HostId from = volumes.get(0).host();
            if (!cluster.copies().isReachable(from)) {
                throw new RefusedException(
                        SnapshotRefusals.NO_COPY, name(from) + " is unreachable, so its volumes cannot be moved");
            }
            HostId to = target(volumes.get(0));
            for (Source volume : volumes) {
                add(volume, to, 0);
                effects.add("%s moves from %s to %s. No data is lost".formatted(volume.claim(), name(from), name(to)));
            }
        }

        private void restore(List<Source> volumes) throws IOException {
            String chosen = request.snapshot().isEmpty() ? newestAvailable(volumes) : request.snapshot();
            HostId to = target(volumes.get(0));
            for (Source volume : volumes) {
                if (find(volume, chosen).isEmpty() && to.equals(volume.host())) {
                    effects.add(volume.claim() + " is not in the snapshot, and keeps its current data");
                    continue;
                }
                Snapshot snapshot = find(volume, chosen)
                        .filter(this::isAvailable)
                        .orElseThrow(() -> new RefusedException(
                                SnapshotRefusals.NO_COPY,
                                "No reachable host has the snapshot %s of %s".formatted(chosen, volume.claim())));
                add(volume, to, snapshot.number());
                effects.add(
                        "%s (%s) is restored on %s from the snapshot %s. The application loses the changes since %s (%s ago)"
                                .formatted(
                                        volume.claim(),
                                        CommandOutput.size(snapshot.contents().bytes()),
                                        name(to),
                                        chosen,
                                        snapshot.time().truncatedTo(ChronoUnit.SECONDS),
                                        Snapshot.describeAge(snapshot.time())));
                if (!cluster.copies().isReachable(volume.host())) {
                    effects.add(
                            "If %s returns, its newer data is offered as a snapshot".formatted(name(volume.host())));
                }
            }
        }

        private String newestAvailable(List<Source> volumes) throws RefusedException {
            return catalog.ofVolume(volumes.get(0).volume()).stream()
                    .map(Snapshot::name)
                    .filter(snapshot -> volumes.stream()
                            .allMatch(one -> find(one, snapshot)
                                    .filter(this::isAvailable)
                                    .isPresent()))
                    .findFirst()
                    .orElseThrow(() -> new RefusedException(
                            SnapshotRefusals.NO_COPY,
                            "No reachable host has a snapshot of "
                                    + volumes.stream().map(Source::claim).collect(Collectors.joining(" and "))));
        }

        /** Prefers the current host, then one without other volumes of the namespace, then one that has a copy. */
        private HostId target(Source volume) throws RefusedException {
            List<HostId> occupied = Stream.concat(bound.stream(), items.stream().map(Job.Item::to))
                    .map(Source::host)
                    .toList();
            List<HostId> holders = catalog.ofVolume(volume.volume()).stream()
                    .limit(1)
                    .flatMap(one -> cluster.copies().of(one).stream())
                    .toList();
            return cluster.available()
                    .filter(node -> request.node().isEmpty()
                            ? node.runsWorkloads() || node.host().equals(volume.host())
                            : node.runsWorkloads()
                                    && List.of(node.name(), node.hostName()).contains(request.node()))
                    .map(Node::host)
                    .filter(host -> request.type() == Job.Type.RESTORE || !host.equals(volume.host()))
                    .min(Comparator.comparing((HostId host) -> !host.equals(volume.host()))
                            .thenComparing(cluster.copies()::isFull)
                            .thenComparing(occupied::contains)
                            .thenComparing(host -> !holders.contains(host)))
                    .orElseThrow(() -> new RefusedException(
                            SnapshotRefusals.NO_NODE,
                            request.node().isEmpty()
                                    ? "No other node that runs workloads is reachable"
                                    : DisplayName.sanitise(request.node(), 63) + " cannot take " + volume.claim()
                                            + ", which is on " + name(volume.host())));
        }

        private void add(Source volume, HostId to, long snapshot) throws IOException {
            JsonNode claim = kubernetes.client().get(ClusterVolumes.claimPath(volume.claim()));
            if (!claim.at("/spec/volumeName").asText().equals(volume.volume())
                    || claim.path("metadata").has("deletionTimestamp")) {
                throw new RefusedException(
                        SnapshotRefusals.BUSY, "The claim " + volume.claim() + " is being deleted or replaced");
            }
            if (claim.at("/metadata/finalizers")
                    .valueStream()
                    .anyMatch(one -> !one.asText().equals(ClaimSwitch.PROTECTION))) {
                throw new RefusedException(
                        SnapshotRefusals.FAILED,
                        "The claim " + volume.claim()
                                + " has a finalizer that could prevent its replacement. Remove it first");
            }
            items.add(new Job.Item(
                    volume,
                    new Source(volume.claim(), "pvc-" + UUID.randomUUID(), to),
                    snapshot,
                    ClaimSwitch.template(claim)));
        }
    }
}
