package org.bowline.volumes.control;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.cluster.ClusterStorage;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Plan;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.volumes.control.VolumeIndex.Use;
import org.bowline.volumes.control.VolumeIndex.Volume;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;

/**
 * Decides what happens to the volumes of hosts that leave the cluster. Pure functions, which need no nodes or claims.
 */
record DepartureRules(ClusterVolumes cluster) {
    /** Returns the volumes that must move before the hosts leave. */
    List<Source> toMove(Set<HostId> hosts) {
        return cluster.volumes().all().stream()
                .filter(volume -> hosts.contains(volume.source().host())
                        && whyNotCopied(volume).isEmpty())
                .map(Volume::source)
                .toList();
    }

    private Optional<String> whyNotCopied(Volume volume) {
        if (!volume.isCurrent()) {
            return Optional.of("it is not the claim's current volume");
        }
        if (cluster.policy().excludes(volume.source().namespace())) {
            return Optional.of("its namespace is excluded from snapshots");
        }
        return switch (volume.fault()) {
            case MISSING -> Optional.of("its files are missing");
            case SUPERSEDED -> Optional.of("its host reports that it was replaced");
            case NONE, MISBOUND, BLOCKED -> Optional.empty();
        };
    }

    Plan.Builder evacuation(HostId host, Optional<HostId> successor) {
        Plan.Builder plan = newPlan(List.of(host));
        ClaimWarnings warnings = new ClaimWarnings();
        for (Volume volume : currentOn(host)) {
            Optional<String> obstacle = whyNotCopied(volume);
            if (obstacle.isPresent()) {
                warnUnavailable(warnings, volume.source());
                addLeftBehind(plan, warnings, volume, staysOn(host) + ", because " + obstacle.get());
            } else {
                add(plan, volume, "first moves to " + target(successor) + " without loss, which restarts its pods");
            }
        }
        warnings.addTo(plan);
        if (!toMove(Set.of(host)).isEmpty()) {
            warnOtherNode(plan, successor);
        }
        return plan;
    }

    /**
     * Plans to restore a host's volumes from the newest snapshots that other hosts can read.
     *
     * @param users by namespace; lacks those that could not be read
     */
    ClusterStorage.Rescue rescue(HostId host, Optional<HostId> successor, Map<String, ClaimUsers> users, Instant now) {
        Plan.Builder plan = newPlan(List.of(host));
        KeyLossWarning.of(host, cluster.name(host), cluster.snapshots(), cluster.copies())
                .ifPresent(plan::warning);
        Map<String, Long> copies = new HashMap<>();
        ClaimWarnings warnings = new ClaimWarnings();
        for (Volume volume : currentOn(host)) {
            Source source = volume.source();
            ClaimUsers known = users.get(source.namespace());
            List<Source> group = known == null ? List.of(source) : mountedWith(source, known);
            Optional<Snapshot> snapshot = newestCommon(source, group);
            if (snapshot.isPresent()) {
                add(
                        plan,
                        volume,
                        "is restored on %s from the snapshot %s"
                                .formatted(target(successor), snapshot.get().name()));
                new RestoreWarnings(cluster, now, warnings).describeLoss(volume, snapshot.get());
                copies.put(source.volume(), snapshot.get().number());
            } else {
                String wanted = group.size() > 1 ? "all volumes of its pods" : "it";
                add(
                        plan,
                        volume,
                        "is not restored, because the other reachable hosts have no readable snapshot of " + wanted);
                warnings.add("Pods that use ", source.claim(), " stay down until you restore or reset their volumes");
            }
        }
        warnings.addTo(plan);
        if (!copies.isEmpty()) {
            warnOtherNode(plan, successor);
        }
        if (!users.keySet().containsAll(namespacesWithSeveralVolumes(host))) {
            plan.warning(
                    "The Kubernetes API does not respond. If the volumes of one pod get different snapshots in this plan, you must restore them with volume:restore");
        }
        return new ClusterStorage.Rescue(plan.build(), copies);
    }

    /** Returns the namespaces in which a volume of the host could share a pod with another volume. */
    List<String> namespacesWithSeveralVolumes(HostId host) {
        return currentOn(host).stream()
                .map(volume -> volume.source().namespace())
                .distinct()
                .filter(namespace -> currentIn(namespace).size() > 1)
                .toList();
    }

    /** Returns the volumes that {@link VolumePlanner} restores from one snapshot, including the given one. */
    List<Source> mountedWith(Source volume, ClaimUsers users) {
        Set<String> claims = users.mountedWith(volume.claim());
        return currentIn(volume.namespace()).stream()
                .filter(other -> claims.contains(other.claim()))
                .toList();
    }

    private List<Source> currentIn(String namespace) {
        return cluster.volumes().in(namespace).stream()
                .filter(Volume::isCurrent)
                .map(Volume::source)
                .toList();
    }

    private Optional<Snapshot> newestCommon(Source volume, List<Source> group) {
        return cluster.snapshots().ofVolume(volume.volume()).stream()
                .filter(snapshot -> group.stream().allMatch(member -> survivesItsHost(member, snapshot.name())))
                .findFirst();
    }

    /** A stolen host may still be reachable, but neither its copies nor its keys count. */
    private boolean survivesItsHost(Source volume, String snapshotName) {
        return cluster.snapshots().named(volume, snapshotName).filter(cluster.copies()::isAvailableElsewhere).stream()
                .flatMap(snapshot -> cluster.copies().reachableKeyHolders(snapshot).stream())
                .anyMatch(holder -> !holder.equals(volume.host()));
    }

    /** Returns whether a snapshot needs a key of the host that no remaining control-plane node has yet. */
    boolean hasKeyToHandOver(HostId host) {
        return cluster.snapshots().all().stream()
                .map(cluster.copies()::keyHolders)
                .filter(holders -> holders.contains(host))
                .anyMatch(holders ->
                        holders.stream().noneMatch(other -> cluster.isStaying(other) && cluster.servesApi(other)));
    }

    /** Returns those of the given volumes that are still their claims' current ones. */
    List<Source> toRestore(HostId host, Set<String> volumes) {
        return currentOn(host).stream()
                .map(Volume::source)
                .filter(source -> volumes.contains(source.volume()))
                .toList();
    }

    private String target(Optional<HostId> successor) {
        return successor.map(cluster::name).orElse("another node");
    }

    private void warnOtherNode(Plan.Builder plan, Optional<HostId> successor) {
        successor.ifPresent(host ->
                plan.warning("If %s has no space for a volume or cannot run its pods, another node takes that volume"
                        .formatted(cluster.name(host))));
    }

    Plan loss(HostId host) {
        Plan.Builder plan = newPlan(List.of(host));
        KeyLossWarning.of(host, cluster.name(host), cluster.snapshots(), cluster.copies())
                .ifPresent(plan::warning);
        ClaimWarnings warnings = new ClaimWarnings();
        for (Volume volume : currentOn(host)) {
            warnUnavailable(warnings, volume.source());
            addLeftBehind(plan, warnings, volume, staysOn(host));
        }
        warnings.addTo(plan);
        return plan.build();
    }

    Plan deletion() {
        List<HostId> hosts = cluster.volumes().all().stream()
                .map(volume -> volume.source().host())
                .distinct()
                .toList();
        Plan.Builder plan = newPlan(hosts);
        List<Volume> current =
                cluster.volumes().all().stream().filter(Volume::isCurrent).toList();
        ClaimWarnings warnings = new ClaimWarnings();
        for (Volume volume : current) {
            Source source = volume.source();
            Optional<String> obstacle = whyNotCopied(volume);
            if (obstacle.isEmpty() && cluster.copies().isReachable(source.host())) {
                add(plan, volume, staysOn(source.host()) + ", and gets a last snapshot once its pods have stopped");
            } else {
                String why = obstacle.map(reason -> "because " + reason)
                        .orElse("until " + cluster.name(source.host()) + " is reachable");
                warnings.add("The data of ", source.claim(), " gets no last snapshot " + why);
                addLeftBehind(plan, warnings, volume, staysOn(source.host()));
            }
        }
        warnings.addTo(plan);
        if (!current.isEmpty()) {
            plan.stays(
                    "No volume is erased. In a new cluster with its host, a claim with the same namespace and name gets its volume back");
            plan.stays(
                    "The control-plane hosts keep the keys of the snapshots. Keep one of those hosts linked, or take a site backup");
            plan.warning(
                    "The deletion does not wait for the last snapshots. Check volume:list before you turn a host off");
        }
        return plan.build();
    }

    /** Starts a plan with the volumes on the hosts that are not current. */
    private Plan.Builder newPlan(List<HostId> hosts) {
        Plan.Builder plan = Plan.titled("Volumes").section("Volumes");
        for (HostId host : hosts) {
            if (on(host).stream().anyMatch(volume -> volume.use() == Use.REPLACED)) {
                plan.stays("The replaced volumes on " + cluster.name(host) + " are kept there until you delete them");
            }
            if (on(host).stream().anyMatch(volume -> volume.use() == Use.UNRECORDED)) {
                plan.warning(
                        cluster.name(host) + " keeps unrecorded volumes, which may have newer data; see volume:list");
            }
        }
        return plan;
    }

    private List<Volume> on(HostId host) {
        return cluster.volumes().all().stream()
                .filter(volume -> volume.source().host().equals(host))
                .toList();
    }

    private List<Volume> currentOn(HostId host) {
        return on(host).stream().filter(Volume::isCurrent).toList();
    }

    private String staysOn(HostId host) {
        return "stays on " + cluster.name(host);
    }

    private static void add(Plan.Builder plan, Volume volume, String what, String... notes) {
        Stream<String> size =
                Stream.ofNullable(volume.bytes()).filter(bytes -> bytes != 0).map(CommandOutput::size);
        String note = Stream.concat(size, Stream.of(notes)).collect(Collectors.joining("; "));
        plan.change(volume.source().claim(), what, note);
        plan.basedOn(volume.source().volume());
    }

    /** Adds a volume that gets no further copy, with the time of its newest one. */
    private void addLeftBehind(Plan.Builder plan, ClaimWarnings warnings, Volume volume, String what) {
        Optional<Snapshot> newest = newestElsewhere(volume.source());
        if (newest.isPresent()) {
            Instant time = newest.get().time().truncatedTo(ChronoUnit.SECONDS);
            add(plan, volume, what, "the newest copy is from " + time);
        } else {
            add(plan, volume, what);
            warnings.add(
                    "No other reachable host has a usable snapshot of ",
                    volume.source().claim(),
                    "");
        }
    }

    private void warnUnavailable(ClaimWarnings warnings, Source volume) {
        warnings.add(
                "Pods that use ",
                volume.claim(),
                " stay down until you restore a snapshot or add " + cluster.name(volume.host()) + " again");
    }

    private Optional<Snapshot> newestElsewhere(Source volume) {
        return cluster.snapshots().ofVolume(volume.volume()).stream()
                .filter(snapshot -> cluster.copies().isAvailableElsewhere(snapshot))
                .findFirst();
    }
}
