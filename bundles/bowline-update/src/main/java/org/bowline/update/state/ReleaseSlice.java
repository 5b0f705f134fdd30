package org.bowline.update.state;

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
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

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
     * @param known whether the group's state has been loaded; if false, empty values may just mean "not loaded yet"
     * @param completed the rollouts that can be rolled back, including the newest one
     */
    public record Snapshot(
            GroupView view,
            boolean known,
            Optional<Entry<DesiredReleases>> desired,
            Optional<Entry<Rollout>> rollout,
            CompletedRollouts completed,
            Optional<Entry<UpdateFreeze>> frozen) {
        /** Returns the releases that every host should have. */
        public DesiredReleases desiredReleases() {
            return desired.map(Entry::value).orElse(DesiredReleases.NOTHING);
        }

        public Optional<Rollout> run() {
            return rollout.map(Entry::value);
        }

        /** Returns the rollout that produced the current desired state, or empty if it is unknown. */
        public Optional<Rollout> origin() {
            return completed.leadingTo(desiredReleases());
        }
    }

    public Snapshot snapshot() {
        while (true) {
            GroupView before = group.view();
            Optional<Entry<DesiredReleases>> desired = get(DesiredReleases.KEY, DesiredReleases.class);
            Optional<Entry<Rollout>> rollout = get(Rollout.KEY, Rollout.class);
            CompletedRollouts earlier = get(CompletedRollouts.KEY, CompletedRollouts.class)
                    .map(Entry::value)
                    .orElse(CompletedRollouts.NONE);
            Optional<Entry<UpdateFreeze>> frozen = get(UpdateFreeze.KEY, UpdateFreeze.class);
            GroupView after = group.view();
            if (before.id().equals(after.id()) && before.revision() == after.revision()) {
                CompletedRollouts kept =
                        rollout.map(Entry::value).map(earlier::after).orElse(earlier);
                return new Snapshot(after, after.hasState(), desired, rollout, kept, frozen);
            }
        }
    }

    public Optional<Entry<LastRequestedRelease>> lastRequested(String name) {
        return get(LastRequestedRelease.key(name), LastRequestedRelease.class);
    }

    /** Returns the history, newest first. */
    public List<RolloutHistoryEntry> history() {
        return slice.all().entrySet().stream()
                .filter(each -> each.getKey().startsWith(RolloutHistoryEntry.PREFIX))
                .flatMap(each -> read(each.getKey(), each.getValue(), RolloutHistoryEntry.class).stream())
                .map(Entry::value)
                .sorted(Comparator.comparingLong(RolloutHistoryEntry::number).reversed())
                .toList();
    }

    /** Returns the history entry of a rollout, or empty if it has been evicted. */
    public Optional<RolloutHistoryEntry> history(Rollout run) {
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
        } catch (JacksonException | IllegalArgumentException e) {
            LOG.warn("Ignoring the unreadable entry {} in the site's release state", key, e);
            return Optional.empty();
        }
    }

    public Change put(String key, Object value) {
        return slice.put(key, Json.MAPPER.valueToTree(value));
    }

    /** Commits the desired releases, provided that they have not changed since the snapshot. */
    public void adopt(DesiredReleases desired, Snapshot now) throws IOException {
        group.commit(new Commit(
                List.of(put(DesiredReleases.KEY, desired)),
                List.of(unchanged(DesiredReleases.KEY, now.desired())),
                Actor.SYSTEM));
    }

    public Change remove(String key) {
        return slice.remove(key);
    }

    /** Returns a precondition that requires the entry with the given key to be unchanged, or still absent. */
    public static Precondition unchanged(String key, Optional<? extends Entry<?>> entry) {
        return new Precondition(SLICE, key, entry.map(Entry::revision).orElse(Precondition.ABSENT));
    }
}
