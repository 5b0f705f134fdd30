package org.bowline.volumes.state;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.Snapshot.Trigger;

/** The catalog's snapshots at one moment. Immutable, and compared by identity. All lists are newest first. */
public final class SnapshotIndex {
    private final List<Snapshot> stored;
    private final List<Snapshot> all;
    private final List<Snapshot> precopies;
    private final Map<String, List<Snapshot>> byClaim;
    private final Map<String, List<Snapshot>> byVolume;
    private final Map<HostId, Set<Digest>> roots = new ConcurrentHashMap<>();

    public SnapshotIndex(Collection<Snapshot> snapshots) {
        stored = snapshots.stream()
                .sorted(Comparator.comparingLong(Snapshot::number).reversed())
                .toList();
        all = stored.stream()
                .filter(snapshot -> snapshot.trigger() != Trigger.PRECOPY)
                .toList();
        precopies = stored.stream()
                .filter(snapshot -> snapshot.trigger() == Trigger.PRECOPY)
                .toList();
        byClaim = groupBy(all, snapshot -> snapshot.source().claim());
        byVolume = groupBy(
                find(snapshot -> !snapshot.isRecovered()),
                snapshot -> snapshot.source().volume());
    }

    private static Map<String, List<Snapshot>> groupBy(List<Snapshot> snapshots, Function<Snapshot, String> key) {
        return Map.copyOf(snapshots.stream().collect(Collectors.groupingBy(key, Collectors.toUnmodifiableList())));
    }

    public List<Snapshot> all() {
        return all;
    }

    /** Like {@link #all}, but with the {@link #precopies}. */
    public List<Snapshot> stored() {
        return stored;
    }

    /** Returns the first copies of moves. Only {@link #stored}, {@link #named} and the assignments include them. */
    public List<Snapshot> precopies() {
        return precopies;
    }

    /** Searches all snapshots. */
    public List<Snapshot> find(Predicate<Snapshot> filter) {
        return all.stream().filter(filter).toList();
    }

    public List<Snapshot> inNamespace(String namespace) {
        return find(snapshot -> snapshot.source().namespace().equals(namespace));
    }

    public List<Snapshot> assignedTo(HostId host) {
        return stored.stream()
                .filter(snapshot -> snapshot.holders().containsKey(host))
                .toList();
    }

    /** Returns the roots of the snapshots that are assigned to a host, as the same instance on each call. */
    public Set<Digest> rootsAssignedTo(HostId host) {
        return roots.computeIfAbsent(
                host, key -> assignedTo(key).stream().map(Snapshot::root).collect(Collectors.toUnmodifiableSet()));
    }

    /** Returns the claims that have snapshots, as {@code namespace/name}. */
    public Set<String> claims() {
        return byClaim.keySet();
    }

    /** Returns the snapshots of a claim's current and earlier volumes. */
    public List<Snapshot> ofClaim(String claim) {
        return byClaim.getOrDefault(claim, List.of());
    }

    /** Omits recovered snapshots, so that no schedule, status, backup or default restore relies on them. */
    public List<Snapshot> ofVolume(String volume) {
        return byVolume.getOrDefault(volume, List.of());
    }

    public Optional<Snapshot> named(Source volume, String name) {
        return Stream.concat(ofVolume(volume.volume()).stream(), precopies.stream())
                .filter(snapshot -> snapshot.name().equals(name)
                        && snapshot.source().volume().equals(volume.volume()))
                .findFirst();
    }

    /**
     * Returns the name of the one snapshot that is taken of a volume that only its host knows. It includes the host,
     * because another one can report the same id.
     */
    public static String nameForUnrecorded(Source volume) {
        return "recovered-" + volume.volume() + "-" + volume.host().value().substring(0, 12);
    }

    public Optional<Snapshot> ofUnrecorded(Source volume) {
        String name = nameForUnrecorded(volume);
        return ofClaim(volume.claim()).stream()
                .filter(snapshot ->
                        snapshot.name().equals(name) && snapshot.source().equals(volume))
                .findFirst();
    }

    public Optional<Snapshot> newest(Source volume) {
        return ofVolume(volume.volume()).stream().findFirst();
    }

    /** Returns whether the volume has a snapshot, and its newest one has the given trigger. */
    public boolean newestIs(Source volume, Trigger trigger) {
        return newest(volume).filter(snapshot -> snapshot.trigger() == trigger).isPresent();
    }
}
