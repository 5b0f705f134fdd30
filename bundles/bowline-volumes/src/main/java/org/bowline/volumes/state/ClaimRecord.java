package org.bowline.volumes.state;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.bowline.api.identity.HostId;
import org.bowline.volumes.state.Snapshot.Source;
import org.jspecify.annotations.Nullable;

/**
 * Which volume has a claim's data. The record outlives the claim, etcd and the cluster.
 *
 * @param claim as {@code namespace/name}
 * @param generation orders the claim's volumes; see {@link ClaimRecords#nextGeneration}
 * @param erased whether a user has erased the current volume, so that the next claim starts empty
 * @param capacity the size that the claim requests, in bytes
 * @param predecessors the replaced volumes that have not been erased, newest first. They never become current again
 */
public record ClaimRecord(
        String claim, long generation, Version current, boolean erased, long capacity, List<Version> predecessors) {
    public ClaimRecord {
        Objects.requireNonNull(claim, "claim");
        Objects.requireNonNull(current, "current");
        predecessors = List.copyOf(predecessors);
    }

    /**
     * One of the claim's volumes.
     *
     * @param id the name of its directory and of its PersistentVolume, which never changes
     */
    public record Version(String id, HostId host, Instant created) {}

    /** Returns the current volume, even if it has been erased. */
    public Source source() {
        return source(current);
    }

    public Source source(Version version) {
        return new Source(claim, version.id(), version.host());
    }

    /** Returns whether pods may use the volume. */
    public boolean isCurrent(String id) {
        return !erased && current.id().equals(id);
    }

    public Optional<Version> predecessor(String id) {
        return predecessors.stream().filter(version -> version.id().equals(id)).findFirst();
    }

    public ClaimRecord withCapacity(long bytes) {
        return new ClaimRecord(claim, generation, current, erased, bytes, predecessors);
    }

    /** Returns the record while the current volume is being erased. That stays listed as a predecessor. */
    public ClaimRecord erasing() {
        List<Version> replaced = new ArrayList<>(predecessors);
        replaced.add(0, current);
        return new ClaimRecord(claim, generation, current, true, capacity, replaced);
    }

    /** Returns the record after one of its volumes has been erased. */
    public ClaimRecord without(String id) {
        List<Version> remaining = predecessors.stream()
                .filter(version -> !version.id().equals(id))
                .toList();
        return new ClaimRecord(claim, generation, current, erased || isCurrent(id), capacity, remaining);
    }

    /** Returns the record that makes a volume current, after the claim's previous record if it has one. */
    public static ClaimRecord after(
            @Nullable ClaimRecord previous, Source volume, long generation, long capacity, Instant now) {
        List<Version> replaced = new ArrayList<>();
        if (previous != null) {
            if (!previous.erased) {
                replaced.add(previous.current);
            }
            replaced.addAll(previous.predecessors);
        }
        return new ClaimRecord(
                volume.claim(),
                generation,
                new Version(volume.volume(), volume.host(), now),
                false,
                capacity,
                replaced);
    }
}
