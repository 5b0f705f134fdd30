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
import org.bowline.api.group.SetAsideChanges.What;
import org.bowline.api.group.Takeover;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.bowline.group.state.GroupState;
import org.bowline.group.state.StoredValue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory {@code group/aside/}: for each group that this host left with something that no other host had, one
 * file {@code <group>.json}, a {@link SetAsideChanges} as JSON.
 */
final class SetAsideStorage {
    private static final Logger LOG = LoggerFactory.getLogger(SetAsideStorage.class);
    /** Slices that nobody has ordered and nobody will miss: who votes, and which alerts were sent. */
    private static final Set<String> BOOKKEEPING = Set.of(VoterSlice.SLICE, "alerts");

    private static final String SUFFIX = ".json";

    private final Path directory;
    private @Nullable List<SetAsideChanges> known; // guarded by this; null if it is to be read
    private final Set<Path> unreadable = new HashSet<>(); // and logged; guarded by this

    SetAsideStorage(Path directory) {
        this.directory = directory;
    }

    /** Sets aside what that state has beyond the revision, on the disk when this returns. */
    void keep(CurrentGroup from, GroupState state, long kept, Takeover successor) throws IOException {
        List<Item> items = beyond(state, kept);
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
        LOG.warn("{} changes that this host alone held of group {} are set aside", items.size(), from.group());
    }

    private synchronized void write(SetAsideChanges aside) throws IOException {
        known = null;
        new StateFile(directory.resolve(aside.id() + SUFFIX)).write(Json.MAPPER.writeValueAsBytes(aside));
    }

    private List<Item> beyond(GroupState state, long kept) throws IOException {
        List<Item> items = new ArrayList<>();
        for (Member member : state.memberList()) {
            items.add(host(What.ADMITTED, member.id().value(), Json.MAPPER.writeValueAsBytes(member), member.link()));
        }
        state.removed().forEach((id, since) -> items.add(host(What.EXPELLED, id, null, since)));
        state.slices().forEach((slice, values) -> values.forEach((key, stored) -> items.add(item(slice, key, stored))));
        items.removeIf(item -> item.revision() <= kept || BOOKKEEPING.contains(item.slice()));
        items.sort(Comparator.comparingLong(Item::revision));
        return items;
    }

    private static Item host(What what, String id, byte @Nullable [] value, long revision) {
        return new Item(what, Precondition.MEMBERS, id, value, revision, null, null, null);
    }

    private static Item item(String slice, String key, StoredValue stored) {
        return new Item(
                What.PUT, slice, key, stored.value(), stored.revision(), stored.actor(), stored.host(), stored.time());
    }

    /**
     * All that was set aside, the newest first; what cannot be read is there without its items, so that nobody takes it
     * for gone. It is asked for several times a second, so the disk is read only after something changed here.
     *
     * @throws UncheckedIOException if the directory cannot be read
     */
    synchronized List<SetAsideChanges> all() {
        if (known != null) {
            return known;
        }
        List<SetAsideChanges> all = new ArrayList<>();
        boolean whole = true;
        try {
            for (Path file : files()) {
                SetAsideChanges aside = read(file);
                whole &= !aside.items().isEmpty();
                all.add(aside);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(directory + " cannot be read", e);
        }
        all.sort(Comparator.comparing(SetAsideChanges::time)
                .thenComparing(SetAsideChanges::generation)
                .reversed());
        List<SetAsideChanges> read = List.copyOf(all);
        known = whole ? read : null; // what could not be read may be readable the next time
        return read;
    }

    private SetAsideChanges read(Path file) {
        String id = id(file);
        try {
            Optional<SetAsideChanges> aside =
                    new StateFile(file).read(bytes -> Json.MAPPER.readValue(bytes, SetAsideChanges.class));
            if (aside.isPresent() && aside.get().id().equals(id)) {
                unreadable.remove(file);
                return aside.get();
            }
            warn(file, new IOException("it is not what was set aside as " + id));
        } catch (IOException e) {
            warn(file, e);
        }
        return new SetAsideChanges(id, id, 0, "", Instant.EPOCH, List.of());
    }

    private void warn(Path file, Exception cause) {
        if (unreadable.add(file)) {
            LOG.warn("{} cannot be read; its bytes and content stay until it is dropped", file, cause);
        }
    }

    private static String id(Path file) {
        String name = file.getFileName().toString();
        return name.substring(0, name.length() - SUFFIX.length());
    }

    private List<Path> files() throws IOException {
        if (Files.notExists(directory)) { // for certain; else listing it says why it cannot be
            return List.of();
        }
        try (Stream<Path> all = Files.list(directory)) {
            return all.filter(path -> path.toString().endsWith(SUFFIX))
                    .filter(path -> CurrentGroup.isId(id(path))) // another file is not ours
                    .toList();
        }
    }

    /** Deletes one; no effect if it is gone. */
    synchronized void drop(String id) throws IOException {
        known = null;
        if (CurrentGroup.isId(id)) {
            new StateFile(directory.resolve(id + SUFFIX)).delete();
        }
    }
}
