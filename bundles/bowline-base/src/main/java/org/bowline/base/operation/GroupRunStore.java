package org.bowline.base.operation;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.Slice;
import org.bowline.base.json.Json;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;

/**
 * Keeps operations in a slice of the group's state, so that every host sees them and another node can continue them. It
 * keeps the last five of each subject, for the 256 most recently changed subjects and all busy ones.
 */
public final class GroupRunStore<T> implements RunStore<T> {
    private static final Logger LOG = LoggerFactory.getLogger(GroupRunStore.class);
    private static final int MAX_SUBJECTS = 256;

    private record Decoded<T>(Entry<JsonNode> entry, RunHistory<T> history) {}

    private final Group group;
    private final Slice<JsonNode> slice;
    private final JavaType jsonType;
    private final Supplier<Optional<String>> scope;
    private final Map<String, Decoded<T>> cache = new ConcurrentHashMap<>(); // by subject

    /**
     * @param slice the name of a slice that only this store writes
     * @param scope returns the id of the current cluster, without blocking. Operations of other clusters are neither
     *     listed nor run
     */
    public GroupRunStore(Group group, String slice, Class<T> state, Supplier<Optional<String>> scope) {
        this.group = group;
        this.slice = group.slice(slice, JsonNode.class);
        this.scope = scope;
        jsonType = RunHistory.jsonType(state);
    }

    @Override
    public List<Run<T>> all() {
        String current = scope.get().orElse("");
        Map<String, Entry<JsonNode>> entries = slice.all();
        cache.keySet().retainAll(entries.keySet());
        List<Run<T>> runs = new ArrayList<>();
        entries.forEach(
                (subject, entry) -> runs.addAll(history(current, subject, entry).runs()));
        return runs;
    }

    @Override
    public List<Run<T>> of(String subject) {
        return history(scope.get().orElse(""), subject, slice.all().get(subject))
                .runs();
    }

    private RunHistory<T> history(String currentScope, String subject, @Nullable Entry<JsonNode> entry) {
        if (entry != null) {
            Decoded<T> decoded = cache.get(subject);
            if (decoded == null || !decoded.entry().equals(entry)) {
                decoded = new Decoded<>(entry, decode(subject, entry.value()));
                cache.put(subject, decoded);
            }
            if (currentScope.equals(decoded.history().scope())) {
                return decoded.history();
            }
        }
        return new RunHistory<>(currentScope, List.of());
    }

    private RunHistory<T> decode(String subject, JsonNode json) {
        try {
            return Json.MAPPER.treeToValue(json, jsonType);
        } catch (JacksonException e) {
            LOG.error("Ignoring the unreadable operations on {} in the slice {}", subject, slice.name(), e);
            return new RunHistory<>("", List.of());
        }
    }

    @Override
    public boolean replace(@Nullable Run<T> expected, Run<T> next, @Nullable Commit along) throws IOException {
        String current = scope.get().orElseThrow(() -> new RefusedException(Refusal.NO_CLUSTER, "There is no cluster"));
        String subject = next.subject();
        Entry<JsonNode> entry = slice.all().get(subject);
        RunHistory<T> history = history(current, subject, entry);
        if (!history.hasRunning(expected)) {
            return false;
        }
        List<Change> changes = new ArrayList<>();
        List<Precondition> preconditions = new ArrayList<>();
        changes.add(slice.put(subject, Json.MAPPER.valueToTree(history.with(next))));
        preconditions.add(entry == null ? slice.absent(subject) : slice.unchanged(subject, entry));
        if (along != null) {
            changes.addAll(along.changes());
            preconditions.addAll(along.preconditions());
        }
        try {
            group.commit(new Commit(changes, preconditions, expected == null ? next.actor() : Actor.SYSTEM));
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.STALE_REVISION
                    && !Objects.equals(entry, slice.all().get(subject))) {
                return false;
            }
            throw e;
        }
        if (entry == null) {
            removeOldSubjects(current);
        }
        return true;
    }

    private void removeOldSubjects(String currentScope) {
        List<Map.Entry<String, Entry<JsonNode>>> old = slice.all().entrySet().stream()
                .sorted(Comparator.comparingLong(one -> -one.getValue().revision()))
                .skip(MAX_SUBJECTS)
                .filter(one ->
                        history(currentScope, one.getKey(), one.getValue()).hasRunning(null))
                .toList();
        try {
            for (Map.Entry<String, Entry<JsonNode>> one : old) {
                Precondition stillIdle = slice.unchanged(one.getKey(), one.getValue());
                group.commit(new Commit(List.of(slice.remove(one.getKey())), List.of(stillIdle), Actor.SYSTEM));
            }
        } catch (IOException e) {
            LOG.debug("Cannot remove old operations from {}; the next new subject will retry", slice.name(), e);
        }
    }

    @Override
    public Subscription watch(Runnable changed) {
        return group.watch(changed);
    }
}
