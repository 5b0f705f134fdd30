package org.bowline.volumes.control;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bowline.volumes.state.Snapshot.Source;
import org.jspecify.annotations.Nullable;

/** The site's volumes at one moment. Immutable, and compared by identity. Lists are sorted by claim. */
public final class VolumeIndex {
    private final List<Volume> all;
    private final Map<String, List<Volume>> byNamespace = new TreeMap<>();

    /** How a volume relates to the claim that it was created for. */
    public enum Use {
        /** The claim uses the volume. */
        BOUND,
        /** The claim has had another volume since. */
        REPLACED,
        /** The volume is current, but its claim does not exist. The next claim with that name gets it. */
        UNUSED,
        /** Only its host knows the volume, as after a takeover. It may be newer than the claim's current one. */
        UNRECORDED
    }

    /** Why pods cannot use a current volume. */
    public enum Fault {
        NONE,
        /** Its files are gone. */
        MISSING,
        /** Its host knows that it was replaced, in a part of the log that a takeover has lost. */
        SUPERSEDED,
        /** Its files are intact, but its host has failed to let pods mount them. */
        BLOCKED,
        /** The claim is still bound to an earlier volume. */
        MISBOUND
    }

    /**
     * @param created the epoch if the volume is unrecorded
     * @param bytes the approximate size of its files; null if its host has not reported that they exist
     * @param capacity the size that its claim requests, in bytes; 0 if unknown
     */
    public record Volume(
            Source source,
            Use use,
            Instant created,
            @Nullable Long bytes,
            long capacity,
            Fault fault) {
        public boolean isCurrent() {
            return use == Use.BOUND || use == Use.UNUSED;
        }

        public boolean isBound() {
            return use == Use.BOUND;
        }

        public boolean hasFiles() {
            return bytes != null;
        }
    }

    public VolumeIndex(Collection<Volume> volumes) {
        all = volumes.stream()
                .sorted(Comparator.comparing(
                        Volume::source, Comparator.comparing(Source::claim).thenComparing(Source::volume)))
                .toList();
        byNamespace.putAll(all.stream()
                .collect(
                        Collectors.groupingBy(volume -> volume.source().namespace(), Collectors.toUnmodifiableList())));
    }

    public List<Volume> all() {
        return all;
    }

    /** Returns the namespaces that have volumes, sorted by name. */
    public List<String> namespaces() {
        return List.copyOf(byNamespace.keySet());
    }

    public Optional<Volume> find(String id) {
        return all.stream()
                .filter(volume -> volume.source().volume().equals(id))
                .findFirst();
    }

    public List<Volume> in(String namespace) {
        return byNamespace.getOrDefault(namespace, List.of());
    }

    /** Returns the volumes that the claims of a namespace use. */
    public List<Source> bound(String namespace) {
        return in(namespace).stream()
                .filter(Volume::isBound)
                .map(Volume::source)
                .toList();
    }
}
