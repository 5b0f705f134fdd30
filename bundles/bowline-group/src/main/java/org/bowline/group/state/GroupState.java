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
 * All that the group agrees on, at one revision. It never changes; {@link #apply} gives the next one, and gives the
 * same on every host.
 *
 * @param revision counts the entries that had an effect, from 1
 * @param logHash SHA-256, in hex, of this field before the newest entry and of that entry, so that two histories with
 *     as many entries are told apart; empty before the first
 * @param slices values by slice and key
 * @param members by id
 * @param removed at which revision a host was removed, by its id; the newest {@link #MOST_REMOVED} of them
 */
public record GroupState(
        long revision,
        String logHash,
        ImmutableSortedMap<ImmutableSortedMap<StoredValue>> slices,
        ImmutableSortedMap<Member> members,
        ImmutableSortedMap<Long> removed) {
    /** Hosts that were members once and are still remembered. */
    public static final int MOST_REMOVED = 1000;

    /** Before the first entry. */
    public static final GroupState EMPTY =
            new GroupState(0, "", ImmutableSortedMap.empty(), ImmutableSortedMap.empty(), ImmutableSortedMap.empty());

    /** The values of that slice. */
    public ImmutableSortedMap<StoredValue> slice(String name) {
        ImmutableSortedMap<StoredValue> slice = slices.get(name);
        return slice == null ? ImmutableSortedMap.empty() : slice;
    }

    /** All members, by id; the same list as long as no member changes. */
    public List<Member> memberList() {
        return members.values();
    }

    /** Whether that host is a member. */
    public boolean has(HostId host) {
        return members.get(host.value()) != null;
    }

    /** Whether it has more entries than that one, or as many but others. */
    public boolean isNewsTo(GroupState other) {
        return revision > other.revision() || revision == other.revision() && !logHash.equals(other.logHash());
    }

    /**
     * The state after that entry of the log; empty if a precondition does not hold.
     *
     * @throws IOException as {@link LogEntry#of}
     */
    public Optional<GroupState> apply(byte[] entry) throws IOException {
        return apply(LogEntry.of(entry))
                .map(next ->
                        new GroupState(next.revision, hash(logHash, entry), next.slices, next.members, next.removed));
    }

    /** The hash of the log after that entry. */
    static String hash(String before, byte[] entry) {
        MessageDigest sha256 = Sha256.digest();
        sha256.update(before.getBytes(StandardCharsets.US_ASCII));
        return Sha256.hex(sha256, entry);
    }

    /** As {@link #apply(byte[])}, but the hash of the log stays as it was. */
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

    private boolean holds(Precondition wanted) {
        if (wanted.slice().equals(Precondition.MEMBERS)) {
            Member member = members.get(wanted.key());
            return wanted.revision() == (member == null ? Precondition.ABSENT : member.link());
        }
        StoredValue stored = slice(wanted.slice()).get(wanted.key());
        return wanted.revision() == (stored == null ? Precondition.ABSENT : stored.revision());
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
        return old == null || expel.link() != 0 && expel.link() != old.link()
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

    /** This state with that member as it is described there. */
    public GroupState withMember(Member member) {
        String id = member.id().value();
        return new GroupState(revision, logHash, slices, members.put(id, member), removed.remove(id));
    }

    GroupState withoutMember(String id, long since) {
        return new GroupState(revision, logHash, slices, members.remove(id), bounded(removed.put(id, since)));
    }

    private static ImmutableSortedMap<Long> bounded(ImmutableSortedMap<Long> removed) {
        if (removed.size() <= MOST_REMOVED) {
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

    /** The names of the slices that have values. */
    public Set<String> sliceNames() {
        Set<String> names = new TreeSet<>();
        slices.forEach((name, values) -> names.add(name)); // a slice is removed with its last value
        return names;
    }
}
