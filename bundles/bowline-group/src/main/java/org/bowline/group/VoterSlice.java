package org.bowline.group;

import com.fasterxml.jackson.core.type.TypeReference;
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

/**
 * The group's own slice, {@code group}: under {@code wanted} the hosts that are to be voters, under {@code voters}
 * those that are, as the leader last settled it, both JSON lists of host ids; under {@code origin} the takeover by
 * which the group came to be, if it was not founded; under {@code restored/<host id>} the request id of a host that was
 * restored, once it is no voter ({@link RestoredHosts}).
 */
final class VoterSlice {
    static final String SLICE = "group";
    private static final String WANTED = "wanted";
    private static final String SETTLED = "voters";
    private static final String ORIGIN = "origin";
    private static final String RESTORED = "restored/";

    /** What was read last of one key: it is asked for far more often than it changes. */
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
            if (known == null || known.from() != stored) {
                known = new Read<>(stored, read(stored));
                last = known;
            }
            return known.value();
        }

        private Optional<T> read(StoredValue stored) {
            try {
                return Optional.of(Json.MAPPER.readValue(stored.value(), type));
            } catch (IOException e) {
                return Optional.empty(); // written by a later release: keep to what is known
            }
        }
    }

    private final Reading<Set<HostId>> wanted = new Reading<>(WANTED, new TypeReference<>() {});
    private final Reading<Set<HostId>> settled = new Reading<>(SETTLED, new TypeReference<>() {});
    private final Reading<Takeover> origin = new Reading<>(ORIGIN, new TypeReference<>() {});

    /** Who is to be a voter; empty if nobody said so yet. */
    Optional<Set<HostId>> wanted(GroupState state) {
        return wanted.in(state).map(Collections::unmodifiableSet);
    }

    /** Whether that member is to be a voter. */
    boolean isWanted(GroupState state, HostId host) {
        return state.has(host) && wanted(state).orElse(Set.of()).contains(host);
    }

    /** Who is a voter, as far as the log says; empty before the first entry. */
    Optional<Set<HostId>> settled(GroupState state) {
        return settled.in(state).map(Collections::unmodifiableSet);
    }

    Change want(Set<HostId> voters) {
        return put(WANTED, new TreeSet<>(voters));
    }

    Change settle(Set<HostId> voters) {
        return put(SETTLED, new TreeSet<>(voters));
    }

    /** What the new group of a takeover begins with: its founder votes, alone. */
    Change[] succeed(Takeover takeover) {
        return new Change[] {settle(Set.of(takeover.by())), new Change.Remove(SLICE, WANTED), put(ORIGIN, takeover)};
    }

    /** The takeover that created the group, as stored or as the log says; null if it was founded or is not known. */
    @Nullable
    Takeover origin(GroupState state, CurrentGroup current) {
        return Optional.ofNullable(current.origin())
                .or(() -> origin.in(state).filter(takeover -> takeover.group().equals(current.group())))
                .orElse(null);
    }

    /** Says that the host is no voter now, so that none of its old votes counts. */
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
