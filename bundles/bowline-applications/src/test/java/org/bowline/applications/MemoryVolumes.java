package org.bowline.applications;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Plan;
import org.bowline.volumes.api.Origin;
import org.bowline.volumes.api.Volumes;
import org.bowline.volumes.control.ForeignVolumes;

/**
 * The fixture's volumes, and snapshots of a volume whose data is one string. As in the real service, a repeated id has
 * no further effect.
 */
final class MemoryVolumes implements Volumes {
    volatile HostId target = Fixtures.HOST;
    volatile boolean excluded;
    volatile Predicate<String> plannedClaims = claim -> false;
    volatile String data = "old rows";
    volatile Optional<String> failure = Optional.empty();
    final Map<String, String> snapshots = new ConcurrentHashMap<>();

    private final Set<String> restores = ConcurrentHashMap.newKeySet();
    private final ModuleFixture site;

    MemoryVolumes(ModuleFixture site) {
        this.site = site;
    }

    @Override
    public List<Volumes.Volume> current() {
        return List.copyOf(site.volumes);
    }

    @Override
    public List<Volumes.Volume> currentAndReplaced() {
        return current();
    }

    @Override
    public void erase(String id, Actor actor) throws IOException {
        RefusedException.throwIf(Optional.ofNullable(site.eraseRefusals.poll()));
        site.volumes.removeIf(volume -> volume.id().equals(id));
    }

    @Override
    public void retainForeign(Predicate<String> claims) throws IOException {
        new ForeignVolumes(site.api).retain(claims);
    }

    @Override
    public void reserveForeign(Predicate<String> claims) throws IOException {
        new ForeignVolumes(site.api).reserve(claims);
    }

    @Override
    public List<SavedData> snapshots() {
        return List.copyOf(site.saved);
    }

    @Override
    public void setOrigin(Set<String> ids, Origin origin) {
        site.volumes.replaceAll(volume -> ids.contains(volume.id())
                ? new Volumes.Volume(
                        volume.id(),
                        volume.claim(),
                        volume.host(),
                        volume.hostName(),
                        volume.linked(),
                        volume.bytes(),
                        volume.created(),
                        Optional.of(origin),
                        volume.stopped())
                : volume);
    }

    @Override
    public Set<String> originsInUse() {
        return Stream.concat(
                        current().stream().map(Volumes.Volume::origin),
                        snapshots().stream().map(SavedData::origin))
                .flatMap(Optional::stream)
                .map(Origin::id)
                .collect(Collectors.toSet());
    }

    @Override
    public Optional<String> runningReplacement(String namespace) {
        return site.replacement;
    }

    @Override
    public Map<String, String> interruptedClaims(String namespace) {
        return Map.of();
    }

    @Override
    public boolean covers(String namespace) {
        return !excluded;
    }

    @Override
    public Optional<String> take(String id, String namespace, Actor actor, Volumes.Watcher watcher) throws IOException {
        if (failure.isEmpty()) {
            snapshots.putIfAbsent(id, data);
        }
        watcher.check();
        return failure;
    }

    @Override
    public Restore planRestore(String namespace, String snapshot, Predicate<String> claims) {
        plannedClaims = claims;
        return new Restore(
                Plan.titled("Restore")
                        .change("rows", "is restored on " + target)
                        .build(),
                Map.of("rows", target));
    }

    @Override
    public Optional<String> restore(
            String id,
            String namespace,
            String snapshot,
            Map<String, HostId> targets,
            Actor actor,
            Volumes.Watcher watcher)
            throws IOException {
        if (!targets.equals(Map.of("rows", target))) {
            return Optional.of("Another host was confirmed");
        }
        if (failure.isEmpty() && restores.add(id)) {
            data = Objects.requireNonNull(snapshots.get(snapshot));
        }
        watcher.check();
        return failure;
    }

    @Override
    public boolean cancelRestore(String id, String namespace, Volumes.Watcher watcher) {
        return restores.contains(id);
    }
}
