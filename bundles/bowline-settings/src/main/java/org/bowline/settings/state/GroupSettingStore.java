package org.bowline.settings.state;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.Slice;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.Setting.Field;
import org.bowline.api.settings.Settings;
import org.bowline.settings.form.Form;
import org.bowline.settings.form.FormValues;

/**
 * Stores shared settings in three slices that only this module writes: {@code settings} contains the values by PID,
 * {@code settings-journal} contains the numbered changes, and {@code settings-secrets} contains the secrets by id. The
 * first two refer to secrets only by id, so they are safe to display.
 */
public final class GroupSettingStore implements SettingStore {
    private static final String SLICE = "settings";

    private static final int MAX_CHARACTERS = 1 << 20; // for the whole journal, which every host stores

    /** A journal record. The actor, host and time come from the enclosing slice entry. */
    record Written(String pid, List<StoredFieldChange> differences) {
        long length() {
            return texts().mapToLong(String::length).sum();
        }

        Stream<String> texts() {
            return differences.stream()
                    .flatMap(item -> Stream.of(item.from(), item.to()))
                    .flatMap(List::stream);
        }
    }

    /** The plaintext of a secret. {@code toString} omits it. */
    record Secret(String text) {
        @Override
        public String toString() {
            return "secret";
        }
    }

    private final Group group;
    private final Slice<FormValues> values;
    private final Slice<Written> journal;
    private final Slice<Secret> secrets;

    public GroupSettingStore(Group group) {
        this.group = group;
        this.values = group.slice(SLICE, FormValues.class);
        this.journal = group.slice(SLICE + "-journal", Written.class);
        this.secrets = group.slice(Settings.SECRETS, Secret.class);
    }

    @Override
    public Stored get(String pid) {
        return values.get(pid)
                .map(entry -> new Stored(entry.value(), entry.revision()))
                .orElse(Stored.NEVER);
    }

    /** Returns a snapshot of every setting that has been changed at least once, keyed by PID. */
    public Map<String, Stored> all() {
        Map<String, Stored> all = new TreeMap<>();
        values.all().forEach((pid, entry) -> all.put(pid, new Stored(entry.value(), entry.revision())));
        return all;
    }

    @Override
    public List<JournalEntry> journal() {
        List<JournalEntry> lines = new ArrayList<>();
        new TreeMap<>(journal.all())
                .descendingMap()
                .forEach((key, entry) -> lines.add(line(Long.parseLong(key), entry)));
        return lines;
    }

    private static JournalEntry line(long number, Entry<Written> entry) {
        Written line = entry.value();
        return new JournalEntry(
                String.valueOf(number), line.pid(), line.differences(), entry.actor(), entry.host(), entry.time());
    }

    /** Returns the values without secret fields. This works even if the form is unavailable on this host. */
    public FormValues withoutSecrets(FormValues stored) {
        Map<String, List<String>> rest = new TreeMap<>(stored.byField());
        rest.values().removeIf(texts -> secrets.get(texts.get(0)).isPresent());
        return new FormValues(rest);
    }

    /** Returns the values with secret ids replaced by their plaintext, so that the setting can be applied. */
    public FormValues withSecrets(Form form, FormValues stored) {
        FormValues withSecrets = stored;
        for (Field field : form.fields()) {
            if (field.type() == Setting.Type.SECRET) {
                Optional<Entry<Secret>> secret = secrets.get(stored.one(field.id()));
                withSecrets = withSecrets.with(
                        field.id(),
                        secret.map(entry -> entry.value().text()).stream().toList());
            }
        }
        return withSecrets;
    }

    @Override
    public Optional<Reason> cannotChange() {
        return group.view().cannotChange(Instant.now());
    }

    /**
     * Every change claims the next journal number, so if two changes are made concurrently, one is refused as stale.
     */
    @Override
    public void write(String pid, Stored read, Form.Draft next, Actor actor) throws IOException {
        TreeMap<String, Entry<Written>> lines = new TreeMap<>(journal.all());
        long number = lines.isEmpty() ? 1 : Long.parseLong(lines.lastKey()) + 1;
        String key = String.format("%010d", number);
        Written line = new Written(pid, StoredFieldChange.between(read.values(), next.values()));
        List<Change> changes = new ArrayList<>();
        changes.add(values.put(pid, next.values()));
        changes.add(journal.put(key, line));
        next.secrets().forEach((id, text) -> changes.add(secrets.put(id, new Secret(text))));
        Set<String> dropped = dropped(lines, line);
        dropped.forEach(old -> changes.add(journal.remove(old)));
        lines.keySet().removeAll(dropped);
        Set<String> referenced = referenced(pid, next.values(), lines, line);
        secrets.all().keySet().stream()
                .filter(id -> !referenced.contains(id))
                .forEach(id -> changes.add(secrets.remove(id)));
        List<Precondition> preconditions = List.of(new Precondition(SLICE, pid, read.revision()), journal.absent(key));
        group.commit(new Commit(changes, preconditions, actor));
    }

    /** Returns the keys of the oldest records that must be evicted to make space for the new one. */
    private static Set<String> dropped(NavigableMap<String, Entry<Written>> lines, Written line) {
        Set<String> dropped = new HashSet<>();
        int count = 1;
        long characters = line.length();
        for (Map.Entry<String, Entry<Written>> old : lines.descendingMap().entrySet()) {
            characters += old.getValue().value().length();
            if (++count > MAX_JOURNAL_ENTRIES || characters > MAX_CHARACTERS) {
                dropped.add(old.getKey());
            }
        }
        return dropped;
    }

    /**
     * Returns all strings in the settings and the journal. The result includes the id of every secret that is still in
     * use.
     */
    private Set<String> referenced(
            String pid, FormValues next, NavigableMap<String, Entry<Written>> lines, Written line) {
        Map<String, FormValues> set = new TreeMap<>();
        values.all().forEach((key, entry) -> set.put(key, entry.value()));
        set.put(pid, next);
        Set<String> referenced = new HashSet<>();
        set.values().forEach(item -> item.byField().values().forEach(referenced::addAll));
        line.texts().forEach(referenced::add);
        lines.values().forEach(entry -> entry.value().texts().forEach(referenced::add));
        return referenced;
    }
}
