package org.bowline.testkit;

import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.Takeover;
import org.bowline.api.identity.HostId;

/** The state of one in-memory group, shared by the {@link MemoryGroup}s of its members. */
final class MemoryReplicatedState {
    /** A committed value. */
    record Stored(byte[] value, long revision, Actor actor, HostId host, Instant time) {}

    final String id;
    private final HostId founder;
    private volatile Set<HostId> voters;
    private final Set<HostId> offline = ConcurrentHashMap.newKeySet();
    final Optional<Takeover> origin;
    final List<Runnable> watchers = new CopyOnWriteArrayList<>();
    private final Map<String, TreeMap<String, Stored>> slices = new TreeMap<>();
    private final Map<String, Map<String, Stored>> snapshots = new TreeMap<>();
    private final Map<HostId, Member> members = new LinkedHashMap<>();
    private long revision = 1;

    MemoryReplicatedState(String id, Member founder) {
        this.id = id;
        this.founder = founder.id();
        this.voters = Set.of(founder.id());
        this.origin = Optional.empty();
        members.put(founder.id(), linked(founder, revision));
    }

    /** Copies another group's state after a takeover. The host that took over becomes the leader. */
    MemoryReplicatedState(Takeover takeover, MemoryReplicatedState old) {
        this.id = takeover.group();
        this.founder = takeover.by();
        this.voters = Set.of(takeover.by());
        this.origin = Optional.of(takeover);
        this.offline.addAll(old.offline);
        synchronized (old) {
            old.slices.forEach((name, slice) -> slices.put(name, new TreeMap<>(slice)));
            members.putAll(old.members);
            revision = old.revision + 1;
        }
    }

    Set<HostId> voters() {
        return voters;
    }

    /** Replaces the voters, provided that {@code by} is still one of them. */
    synchronized void vote(HostId by, Set<HostId> next) {
        if (voters.contains(by)) {
            voters = Set.copyOf(next);
        }
    }

    /** Marks a host as offline or online. An offline host cannot be the leader. */
    void setOffline(HostId host, boolean off) {
        if (off) {
            offline.add(host);
        } else {
            offline.remove(host);
        }
    }

    /** Returns the Raft leader: a voter that is up, preferably the founder. */
    HostId leader() {
        return voters.stream()
                .min(Comparator.comparing((HostId host) -> offline.contains(host))
                        .thenComparing(host -> !host.equals(founder))
                        .thenComparing(Comparator.naturalOrder()))
                .orElseThrow();
    }

    long generation() {
        return origin.map(Takeover::generation).orElse(1L);
    }

    /** Whether the given group is an ancestor of this one. */
    boolean descendsFrom(String group) {
        return origin.stream()
                .flatMap(takeover -> takeover.ancestors().stream())
                .anyMatch(ancestor -> ancestor.group().equals(group));
    }

    synchronized long revision() {
        return revision;
    }

    synchronized List<Member> members() {
        return List.copyOf(members.values());
    }

    synchronized Set<String> sliceNames() {
        return slices.entrySet().stream()
                .filter(slice -> !slice.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns a snapshot of a slice, sorted by key. The same instance is returned until the slice changes. */
    synchronized Map<String, Stored> slice(String name) {
        return snapshots.computeIfAbsent(name, key -> new LinkedHashMap<>(slices.getOrDefault(key, new TreeMap<>())));
    }

    synchronized Optional<Stored> value(String slice, String key) {
        return Optional.ofNullable(slices.get(slice)).map(values -> values.get(key));
    }

    /** Applies all changes and returns the revision. If a precondition fails, applies nothing and returns 0. */
    synchronized long commit(Commit commit, HostId host) {
        if (!commit.preconditions().stream().allMatch(this::isSatisfied)) {
            return 0;
        }
        revision++;
        commit.changes().forEach(change -> apply(change, commit.actor(), host));
        return revision;
    }

    private boolean isSatisfied(Precondition desired) {
        if (desired.slice().equals(Precondition.MEMBERS)) {
            Member member = members.get(new HostId(desired.key()));
            return desired.revision() == (member == null ? 0 : member.link());
        }
        Stored stored = slices.getOrDefault(desired.slice(), new TreeMap<>()).get(desired.key());
        return desired.revision() == (stored == null ? 0 : stored.revision());
    }

    private void apply(Change change, Actor actor, HostId host) {
        if (change instanceof Change.Put put) {
            snapshots.remove(put.slice());
            slices.computeIfAbsent(put.slice(), name -> new TreeMap<>())
                    .put(put.key(), new Stored(put.value(), revision, actor, host, Instant.now()));
        } else if (change instanceof Change.Remove remove) {
            snapshots.remove(remove.slice());
            slices.getOrDefault(remove.slice(), new TreeMap<>()).remove(remove.key());
        } else if (change instanceof Change.Admit admit) {
            members.put(admit.member().id(), linked(admit.member(), revision));
        } else if (change instanceof Change.Describe describe) {
            members.computeIfPresent(describe.member().id(), (id, old) -> linked(describe.member(), old.link()));
        } else if (change instanceof Change.Expel expel) {
            members.computeIfPresent(
                    expel.host(), (id, old) -> expel.link() == 0 || expel.link() == old.link() ? null : old);
        }
    }

    private static Member linked(Member member, long link) {
        return new Member(member.id(), member.key(), member.facts(), link);
    }
}
