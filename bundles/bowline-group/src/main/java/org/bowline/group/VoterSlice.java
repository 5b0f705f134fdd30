package org.bowline.group;

import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.bowline.api.group.Change;
import org.bowline.api.group.Takeover;
import org.bowline.api.identity.HostId;
import org.bowline.base.json.Json;
import org.bowline.group.state.GroupState;
import org.bowline.group.state.StoredValue;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;

/**
 * The group's own slice, {@code group}. The key {@code wanted} holds the desired voters, and the key {@code voters}
 * holds the actual voters as last recorded by the leader. Both are JSON lists of host ids. {@code origin} holds the
 * takeover that created the group, if any. {@code restored/<host id>} holds the request id of a restored host once it
 * has been removed from the voters (see {@link RestoredHosts}).
 */
final class VoterSlice {
    static final String SLICE = "group";
    private static final String DESIRED = "wanted";
    private static final String SETTLED = "voters";
    private static final String ORIGIN = "origin";
    private static final String RESTORED = "restored/";

    /** Caches the parsed value of one key, which is read far more often than it changes. */
    private final class Reading<T> {
        private record Read<T>(StoredValue from, Optional<T> value) {}

        private final String key;
        private final TypeReference<T> type;
        private volatile @Nullable Read<T> last;

        Reading(String key, TypeReference<T> type) {
            this.key = key;
            this.type = type;
        }

        Optional<T> in(GroupState state) {
            StoredValue stored = state.slice(SLICE).get(key);
            if (stored == null) {
                return Optional.empty();
            }
            Read<T> known = last;
            if (known == null || !known.from().equals(stored)) {
                known = new Read<>(stored, read(stored));
                last = known;
            }
            return known.value();
        }

        private Optional<T> read(StoredValue stored) {
            try {
                return Optional.of(Json.checked(() -> Json.MAPPER.readValue(stored.value(), type)));
            } catch (IOException e) {
                return Optional.empty(); // written by a newer release; callers fall back to the last known value
            }
        }
    }

    private final Reading<Set<HostId>> desired = new Reading<>(DESIRED, new TypeReference<>() {});
    private final Reading<Set<HostId>> settled = new Reading<>(SETTLED, new TypeReference<>() {});
    private final Reading<Takeover> origin = new Reading<>(ORIGIN, new TypeReference<>() {});

    /** Returns the desired voters, or empty if none have been set. */
    Optional<Set<HostId>> desired(GroupState state) {
        return desired.in(state).map(Collections::unmodifiableSet);
    }

    /** Whether the host is a member and a desired voter. */
    boolean isDesired(GroupState state, HostId host) {
        return state.has(host) && desired(state).orElse(Set.of()).contains(host);
    }

    /** Returns the voters recorded in the log, or empty before the first entry. */
    Optional<Set<HostId>> settled(GroupState state) {
        return settled.in(state).map(Collections::unmodifiableSet);
    }

    Change setDesired(Set<HostId> voters) {
        return put(DESIRED, new TreeSet<>(voters));
    }

    Change settle(Set<HostId> voters) {
        return put(SETTLED, new TreeSet<>(voters));
    }

    /** Returns the first changes after a takeover, which make the new leader the only voter. */
    Change[] succeed(Takeover takeover) {
        return new Change[] {settle(Set.of(takeover.by())), new Change.Remove(SLICE, DESIRED), put(ORIGIN, takeover)};
    }

    /**
     * Returns the takeover that created the group, from disk or from the log; null if there is none or it is unknown.
     */
    @Nullable
    Takeover origin(GroupState state, CurrentGroup current) {
        return Optional.ofNullable(current.origin())
                .or(() -> origin.in(state).filter(takeover -> takeover.group().equals(current.group())))
                .orElse(null);
    }

    /** Confirms that the host is no longer a voter, which means that its old votes no longer count. */
    Change confirmRestore(HostId host, String request) {
        return put(RESTORED + host.value(), request);
    }

    boolean isRestoreConfirmed(GroupState state, HostId host, String request) {
        StoredValue stored = state.slice(SLICE).get(RESTORED + host.value());
        return stored != null && Arrays.equals(stored.value(), Json.bytes(request));
    }

    private static Change put(String key, Object value) {
        return new Change.Put(SLICE, key, Json.bytes(value));
    }
}
