package org.bowline.settings.state;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.bowline.settings.form.Form;

/** Stores host-local settings in {@code data/settings/host.json}. These settings cannot contain secrets. */
public final class HostSettingStore implements SettingStore {
    private static final String PREFIX = "host-"; // distinguishes these ids from those of the shared journal

    /**
     * The contents of the file.
     *
     * @param changes the number of changes so far, which is also the latest revision
     * @param journal the changes, newest first
     */
    record Content(long changes, Map<String, Stored> values, List<StoredEntry> journal) {
        Content {
            values = Map.copyOf(values);
            journal = List.copyOf(journal);
        }
    }

    record StoredEntry(long number, String pid, List<StoredFieldChange> differences, Actor actor, Instant time) {}

    private final StateFile file;
    private final HostId self;
    private volatile Content content;

    /**
     * @param folder the directory {@code data/settings}
     * @throws IOException if the existing file cannot be read
     */
    public HostSettingStore(Path folder, HostId self) throws IOException {
        this.file = new StateFile(folder.resolve("host.json"));
        this.self = self;
        this.content = file.readOrSetAside(bytes -> Json.read(bytes, Content.class))
                .orElseGet(() -> new Content(0, Map.of(), List.of()));
    }

    @Override
    public Stored get(String pid) {
        return content.values().getOrDefault(pid, Stored.NEVER);
    }

    @Override
    public List<JournalEntry> journal() {
        return content.journal().stream().map(this::toJournalEntry).toList();
    }

    private JournalEntry toJournalEntry(StoredEntry entry) {
        return new JournalEntry(
                PREFIX + entry.number(), entry.pid(), entry.differences(), entry.actor(), self, entry.time());
    }

    @Override
    public Optional<Reason> cannotChange() {
        return Optional.empty();
    }

    @Override
    public synchronized void write(String pid, Stored read, Form.Draft next, Actor actor) throws IOException {
        Content now = content;
        if (get(pid).revision() != read.revision()) {
            throw new RefusedException(Refusal.STALE_REVISION, "The setting was changed concurrently");
        }
        long number = now.changes() + 1;
        Map<String, Stored> values = new TreeMap<>(now.values());
        values.put(pid, new Stored(next.values(), number));
        List<StoredEntry> journal = new ArrayList<>();
        journal.add(new StoredEntry(
                number, pid, StoredFieldChange.between(read.values(), next.values()), actor, Instant.now()));
        now.journal().stream().limit(MAX_JOURNAL_ENTRIES - 1).forEach(journal::add);
        Content changed = new Content(number, values, journal);
        file.write(Json.bytes(changed));
        content = changed;
    }
}
