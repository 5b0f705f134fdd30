package org.bowline.update.state;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.Slice;
import org.bowline.base.json.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The slice {@code releases}, which this module alone writes. Its values are of several kinds, which differ by their
 * keys. Safe for use by any thread; no call waits.
 */
public final class ReleaseSlice {
    /** The slice's name. */
    public static final String SLICE = "releases";

    /** Lines of the history that are kept. */
    public static final int MOST_PAST = 100;

    private static final Logger LOG = LoggerFactory.getLogger(ReleaseSlice.class);

    private final Group group;
    private final Slice<JsonNode> slice;

    public ReleaseSlice(Group group) {
        this.group = group;
        this.slice = group.slice(SLICE, JsonNode.class);
    }

    /**
     * All of it, as of one moment.
     *
     * @param known whether the group's state is here: until then that something is missing means nothing
     * @param kept what can be rolled back, the newest rollout included
     */
    public record Snapshot(
            GroupView view,
            boolean known,
            Optional<Entry<WantedReleases>> wanted,
            Optional<Entry<Rollout>> rollout,
            KeptRollouts kept,
            Optional<Entry<UpdateFreeze>> frozen) {
        /** What every host shall have. */
        public WantedReleases want() {
            return wanted.map(Entry::value).orElse(WantedReleases.NOTHING);
        }

        public Optional<Rollout> run() {
            return rollout.map(Entry::value);
        }

        /** The rollout by which the group has what it wants now; empty if nobody knows. */
        public Optional<Rollout> origin() {
            return kept.leadingTo(want());
        }
    }

    public Snapshot snapshot() {
        while (true) {
            GroupView before = group.view();
            Optional<Entry<WantedReleases>> wanted = get(WantedReleases.KEY, WantedReleases.class);
            Optional<Entry<Rollout>> rollout = get(Rollout.KEY, Rollout.class);
            KeptRollouts earlier =
                    get(KeptRollouts.KEY, KeptRollouts.class).map(Entry::value).orElse(KeptRollouts.NONE);
            Optional<Entry<UpdateFreeze>> frozen = get(UpdateFreeze.KEY, UpdateFreeze.class);
            GroupView after = group.view();
            if (before.id().equals(after.id()) && before.revision() == after.revision()) {
                KeptRollouts kept =
                        rollout.map(Entry::value).map(earlier::after).orElse(earlier);
                return new Snapshot(after, after.known(), wanted, rollout, kept, frozen);
            }
        }
    }

    public Optional<Entry<LastOrderedRelease>> line(String name) {
        return get(LastOrderedRelease.key(name), LastOrderedRelease.class);
    }

    /** The history, the newest first. */
    public List<RolloutHistoryEntry> past() {
        return slice.all().entrySet().stream()
                .filter(each -> each.getKey().startsWith(RolloutHistoryEntry.PREFIX))
                .flatMap(each -> read(each.getKey(), each.getValue(), RolloutHistoryEntry.class).stream())
                .map(Entry::value)
                .sorted(Comparator.comparingLong(RolloutHistoryEntry::number).reversed())
                .toList();
    }

    /** The history entry of that rollout; empty if it is too old. */
    public Optional<RolloutHistoryEntry> past(Rollout run) {
        return get(RolloutHistoryEntry.key(run.number()), RolloutHistoryEntry.class)
                .map(Entry::value);
    }

    private <T> Optional<Entry<T>> get(String key, Class<T> type) {
        return slice.get(key).flatMap(entry -> read(key, entry, type));
    }

    private static <T> Optional<Entry<T>> read(String key, Entry<JsonNode> entry, Class<T> type) {
        try {
            T value = Json.MAPPER.treeToValue(entry.value(), type);
            return value == null
                    ? Optional.empty()
                    : Optional.of(new Entry<>(value, entry.revision(), entry.actor(), entry.host(), entry.time()));
        } catch (JsonProcessingException | IllegalArgumentException e) {
            LOG.warn("{} of the group's releases cannot be read; as if it were not there", key, e);
            return Optional.empty();
        }
    }

    public Change put(String key, Object value) {
        return slice.put(key, Json.MAPPER.valueToTree(value));
    }

    /** Commits what the group wants. Precondition: that entry is still as in the snapshot. */
    public void adopt(WantedReleases want, Snapshot now) throws IOException {
        group.commit(new Commit(
                List.of(put(WantedReleases.KEY, want)),
                List.of(still(WantedReleases.KEY, now.wanted())),
                Actor.SYSTEM));
    }

    public Change remove(String key) {
        return slice.remove(key);
    }

    /** That there is still that entry at that key, or still none. */
    public static Precondition still(String key, Optional<? extends Entry<?>> entry) {
        return new Precondition(SLICE, key, entry.map(Entry::revision).orElse(Precondition.ABSENT));
    }
}
