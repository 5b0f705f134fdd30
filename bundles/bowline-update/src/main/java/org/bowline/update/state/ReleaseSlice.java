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
 * Provides access to the {@code releases} slice, which only this module writes. The type of each value depends on its
 * key. Thread-safe; reads do not block.
 */
public final class ReleaseSlice {
    /** The name of the slice. */
    public static final String SLICE = "releases";

    /** The maximum number of history entries. */
    public static final int MAX_HISTORY = 100;

    private static final Logger LOG = LoggerFactory.getLogger(ReleaseSlice.class);

    private final Group group;
    private final Slice<JsonNode> slice;

    public ReleaseSlice(Group group) {
        this.group = group;
        this.slice = group.slice(SLICE, JsonNode.class);
    }

    /**
     * A consistent snapshot of the slice.
     *
     * @param known whether the group's state has been loaded; until then, missing values may still exist
     * @param kept the rollouts that can be rolled back, including the newest one
     */
    public record Snapshot(
            GroupView view,
            boolean known,
            Optional<Entry<WantedReleases>> wanted,
            Optional<Entry<Rollout>> rollout,
            KeptRollouts kept,
            Optional<Entry<UpdateFreeze>> frozen) {
        /** Returns the releases that every host should have. */
        public WantedReleases want() {
            return wanted.map(Entry::value).orElse(WantedReleases.NOTHING);
        }

        public Optional<Rollout> run() {
            return rollout.map(Entry::value);
        }

        /** Returns the rollout that produced the current desired state, or empty if it is unknown. */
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

    /** Returns the history, newest first. */
    public List<RolloutHistoryEntry> past() {
        return slice.all().entrySet().stream()
                .filter(each -> each.getKey().startsWith(RolloutHistoryEntry.PREFIX))
                .flatMap(each -> read(each.getKey(), each.getValue(), RolloutHistoryEntry.class).stream())
                .map(Entry::value)
                .sorted(Comparator.comparingLong(RolloutHistoryEntry::number).reversed())
                .toList();
    }

    /** Returns the history entry of a rollout, or empty if it has been evicted. */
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
            LOG.warn("Ignoring the unreadable entry {} in the group's release state", key, e);
            return Optional.empty();
        }
    }

    public Change put(String key, Object value) {
        return slice.put(key, Json.MAPPER.valueToTree(value));
    }

    /** Commits the desired releases, provided that they have not changed since the snapshot. */
    public void adopt(WantedReleases want, Snapshot now) throws IOException {
        group.commit(new Commit(
                List.of(put(WantedReleases.KEY, want)),
                List.of(unchanged(WantedReleases.KEY, now.wanted())),
                Actor.SYSTEM));
    }

    public Change remove(String key) {
        return slice.remove(key);
    }

    /** Returns a precondition that the entry at the key is unchanged, or still absent. */
    public static Precondition unchanged(String key, Optional<? extends Entry<?>> entry) {
        return new Precondition(SLICE, key, entry.map(Entry::revision).orElse(Precondition.ABSENT));
    }
}
