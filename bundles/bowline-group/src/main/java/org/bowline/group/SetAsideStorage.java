package org.bowline.group;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.group.Member;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.SetAsideChanges;
import org.bowline.api.group.SetAsideChanges.Item;
import org.bowline.api.group.Takeover;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.bowline.group.state.GroupState;
import org.bowline.group.state.StoredValue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the {@code group/aside/} directory. Whenever this host leaves a group with unreplicated changes, they are
 * stored there as {@link SetAsideChanges} in a file named {@code <group>.json}.
 */
final class SetAsideStorage {
    private static final Logger LOG = LoggerFactory.getLogger(SetAsideStorage.class);
    /** Internal slices that contain no user changes: the voters and the record of sent alerts. */
    private static final Set<String> BOOKKEEPING = Set.of(VoterSlice.SLICE, "alerts");

    private static final String SUFFIX = ".json";

    private final Path directory;
    private @Nullable List<SetAsideChanges> cached; // guarded by this; null if it must be reloaded
    private final Set<Path> unreadable = new HashSet<>(); // already logged; guarded by this

    SetAsideStorage(Path directory) {
        this.directory = directory;
    }

    /** Sets aside all changes after revision {@code forkRevision} and syncs them to disk. */
    void keep(CurrentGroup from, GroupState state, long forkRevision, Takeover successor) throws IOException {
        List<Item> items = beyond(state, forkRevision);
        if (items.isEmpty()) {
            return;
        }
        SetAsideChanges aside = new SetAsideChanges(
                from.group(),
                from.group(),
                from.generation(),
                successor.group(),
                Instant.now().truncatedTo(ChronoUnit.MILLIS),
                items);
        write(aside);
        LOG.warn("Set aside {} changes in group {} that existed only on this host", items.size(), from.group());
    }

    private synchronized void write(SetAsideChanges aside) throws IOException {
        cached = null;
        new StateFile(directory.resolve(aside.id() + SUFFIX)).write(Json.MAPPER.writeValueAsBytes(aside));
    }

    private List<Item> beyond(GroupState state, long forkRevision) throws IOException {
        List<Item> items = new ArrayList<>();
        for (Member member : state.memberList()) {
            items.add(host(
                    SetAsideChanges.Type.ADMITTED,
                    member.id().value(),
                    Json.MAPPER.writeValueAsBytes(member),
                    member.link()));
        }
        state.removed().forEach((id, since) -> items.add(host(SetAsideChanges.Type.EXPELLED, id, null, since)));
        state.slices().forEach((slice, values) -> values.forEach((key, stored) -> items.add(item(slice, key, stored))));
        items.removeIf(item -> item.revision() <= forkRevision || BOOKKEEPING.contains(item.slice()));
        items.sort(Comparator.comparingLong(Item::revision));
        return items;
    }

    private static Item host(SetAsideChanges.Type what, String id, byte @Nullable [] value, long revision) {
        return new Item(what, Precondition.MEMBERS, id, value, revision, null, null, null);
    }

    private static Item item(String slice, String key, StoredValue stored) {
        return new Item(
                SetAsideChanges.Type.PUT,
                slice,
                key,
                stored.value(),
                stored.revision(),
                stored.actor(),
                stored.host(),
                stored.time());
    }

    /**
     * Returns all set-aside changes, newest first. An unreadable file is listed without items, so that it is not
     * assumed to be deleted. The result is cached because this method is called several times a second.
     *
     * @throws UncheckedIOException if the directory cannot be read
     */
    synchronized List<SetAsideChanges> all() {
        if (cached != null) {
            return cached;
        }
        List<SetAsideChanges> all = new ArrayList<>();
        boolean allReadable = true;
        try {
            for (Path file : files()) {
                SetAsideChanges aside = read(file);
                allReadable &= !aside.items().isEmpty();
                all.add(aside);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(directory + " cannot be read", e);
        }
        all.sort(Comparator.comparing(SetAsideChanges::time)
                .thenComparingLong(SetAsideChanges::generation)
                .reversed());
        List<SetAsideChanges> read = List.copyOf(all);
        cached = allReadable ? read : null; // retry unreadable files on the next call
        return read;
    }

    private SetAsideChanges read(Path file) {
        String id = id(file);
        try {
            Optional<SetAsideChanges> aside =
                    new StateFile(file).read(bytes -> Json.read(bytes, SetAsideChanges.class));
            if (aside.isPresent() && aside.get().id().equals(id)) {
                unreadable.remove(file);
                return aside.get();
            }
            warn(file, new IOException("the file does not contain the set-aside changes for group " + id));
        } catch (IOException e) {
            warn(file, e);
        }
        return new SetAsideChanges(id, id, 0, "", Instant.EPOCH, List.of());
    }

    private void warn(Path file, Exception cause) {
        if (unreadable.add(file)) {
            LOG.warn("Cannot read {}; keeping it and its content items until you discard the changes", file, cause);
        }
    }

    private static String id(Path file) {
        String name = file.getFileName().toString();
        return name.substring(0, name.length() - SUFFIX.length());
    }

    private List<Path> files() throws IOException {
        if (Files.notExists(directory)) { // if existence cannot be determined, the listing below reports why
            return List.of();
        }
        try (Stream<Path> all = Files.list(directory)) {
            return all.filter(path -> path.toString().endsWith(SUFFIX))
                    .filter(path -> CurrentGroup.isId(id(path))) // ignore unrelated files
                    .toList();
        }
    }

    /** Deletes the set-aside changes with the given id, if they exist. */
    synchronized void drop(String id) throws IOException {
        cached = null;
        if (CurrentGroup.isId(id)) {
            new StateFile(directory.resolve(id + SUFFIX)).delete();
        }
    }
}
