package org.bowline.group.state;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.bowline.api.group.Change;
import org.bowline.api.group.Member;
import org.bowline.api.group.Precondition;
import org.bowline.api.identity.HostId;
import org.bowline.base.hash.Sha256;

/**
 * The group's immutable replicated state at one revision. {@link #apply} returns the next state and is deterministic
 * across hosts.
 *
 * @param revision the number of entries that have taken effect
 * @param logHash the hex SHA-256 of the previous hash and the latest entry, which distinguishes histories of equal
 *     length; empty before the first entry
 * @param slices the values by slice and key
 * @param members the members by host id
 * @param removed the revision at which each host was removed, by host id; limited to the latest {@link #MAX_REMOVED}
 */
public record GroupState(
        long revision,
        String logHash,
        ImmutableSortedMap<ImmutableSortedMap<StoredValue>> slices,
        ImmutableSortedMap<Member> members,
        ImmutableSortedMap<Long> removed) {
    /** The maximum number of former members to remember. */
    public static final int MAX_REMOVED = 1000;

    /** The state before the first entry. */
    public static final GroupState EMPTY =
            new GroupState(0, "", ImmutableSortedMap.empty(), ImmutableSortedMap.empty(), ImmutableSortedMap.empty());

    /** Returns the values of the named slice. */
    public ImmutableSortedMap<StoredValue> slice(String name) {
        ImmutableSortedMap<StoredValue> slice = slices.get(name);
        return slice == null ? ImmutableSortedMap.empty() : slice;
    }

    /** Returns all members, sorted by id. The same list instance is returned until a member changes. */
    public List<Member> memberList() {
        return members.values();
    }

    /** Whether the host is a member. */
    public boolean has(HostId host) {
        return members.get(host.value()) != null;
    }

    /** Whether this state has a higher revision than the other, or the same revision but a different history. */
    public boolean supersedes(GroupState other) {
        return revision > other.revision() || (revision == other.revision() && !logHash.equals(other.logHash()));
    }

    /**
     * Returns the state after applying the entry, or empty if a precondition fails.
     *
     * @throws IOException if {@link LogEntry#of} cannot parse the entry
     */
    public Optional<GroupState> apply(byte[] entry) throws IOException {
        return apply(LogEntry.of(entry))
                .map(next ->
                        new GroupState(next.revision, hash(logHash, entry), next.slices, next.members, next.removed));
    }

    /** Returns the hash of the log after appending the entry. */
    static String hash(String before, byte[] entry) {
        MessageDigest sha256 = Sha256.digest();
        sha256.update(before.getBytes(StandardCharsets.US_ASCII));
        return Sha256.hex(sha256, entry);
    }

    /** Like {@link #apply(byte[])}, but leaves the log hash unchanged. */
    public Optional<GroupState> apply(LogEntry entry) {
        if (!entry.preconditions().stream().allMatch(this::holds)) {
            return Optional.empty();
        }
        GroupState next = new GroupState(revision + 1, logHash, slices, members, removed);
        for (Change change : entry.changes()) {
            next = next.with(change, entry);
        }
        return Optional.of(next);
    }

    private boolean holds(Precondition precondition) {
        if (precondition.slice().equals(Precondition.MEMBERS)) {
            Member member = members.get(precondition.key());
            return precondition.revision() == (member == null ? Precondition.ABSENT : member.link());
        }
        StoredValue stored = slice(precondition.slice()).get(precondition.key());
        return precondition.revision() == (stored == null ? Precondition.ABSENT : stored.revision());
    }

    private GroupState with(Change change, LogEntry entry) {
        if (change instanceof Change.Put put) {
            return withValue(
                    put.slice(),
                    put.key(),
                    new StoredValue(put.value(), revision, entry.actor(), entry.host(), entry.time()));
        }
        if (change instanceof Change.Remove remove) {
            return withSlice(remove.slice(), slice(remove.slice()).remove(remove.key()));
        }
        if (change instanceof Change.Admit admit) {
            return withMember(linked(admit.member(), revision));
        }
        if (change instanceof Change.Describe describe) {
            Member old = members.get(describe.member().id().value());
            return old == null || !old.key().equals(describe.member().key())
                    ? this
                    : withMember(linked(describe.member(), old.link()));
        }
        Change.Expel expel = (Change.Expel) change;
        Member old = members.get(expel.host().value());
        return old == null || (expel.link() != 0 && expel.link() != old.link())
                ? this
                : withoutMember(expel.host().value(), revision);
    }

    GroupState withValue(String slice, String key, StoredValue stored) {
        return withSlice(slice, slice(slice).put(key, stored));
    }

    private GroupState withSlice(String name, ImmutableSortedMap<StoredValue> slice) {
        return new GroupState(
                revision, logHash, slice.size() == 0 ? slices.remove(name) : slices.put(name, slice), members, removed);
    }

    /** Returns a copy of this state with the member added or replaced. */
    public GroupState withMember(Member member) {
        String id = member.id().value();
        return new GroupState(revision, logHash, slices, members.put(id, member), removed.remove(id));
    }

    GroupState withoutMember(String id, long since) {
        return new GroupState(revision, logHash, slices, members.remove(id), bounded(removed.put(id, since)));
    }

    private static ImmutableSortedMap<Long> bounded(ImmutableSortedMap<Long> removed) {
        if (removed.size() <= MAX_REMOVED) {
            return removed;
        }
        String[] oldest = {""};
        long[] lowest = {Long.MAX_VALUE};
        removed.forEach((id, since) -> {
            if (since < lowest[0]) {
                lowest[0] = since;
                oldest[0] = id;
            }
        });
        return removed.remove(oldest[0]);
    }

    private static Member linked(Member member, long link) {
        return new Member(member.id(), member.key(), member.facts(), link);
    }

    /** Returns the names of all non-empty slices. */
    public Set<String> sliceNames() {
        Set<String> names = new TreeSet<>();
        slices.forEach((name, values) -> names.add(name)); // empty slices are never stored
        return names;
    }
}
