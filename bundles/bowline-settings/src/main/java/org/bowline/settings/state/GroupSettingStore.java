package org.bowline.settings.state;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
import org.bowline.api.settings.Setting.Field;
import org.bowline.api.settings.Setting.Type;
import org.bowline.api.settings.Settings;
import org.bowline.settings.form.Form;
import org.bowline.settings.form.FormValues;

/**
 * The settings of the group, in slices that this module alone writes: {@code settings} holds what is set, by PID;
 * {@code settings-journal} what was changed, by number; {@code settings-secrets} the texts of secrets, by id. The other
 * two contain only the ids, so that they can be shown.
 */
public final class GroupSettingStore implements SettingStore {
    private static final String SLICE = "settings";

    private static final int MOST_CHARACTERS = 1 << 20; // of all lines, as every host holds them

    /** A line of the journal; who, where and when is the entry's. */
    record Written(String pid, List<StoredFieldChange> differences) {
        long length() {
            return texts().mapToLong(String::length).sum();
        }

        Stream<String> texts() {
            return differences.stream()
                    .flatMap(one -> Stream.of(one.from(), one.to()))
                    .flatMap(List::stream);
        }
    }

    /** The text of a secret; it never shows. */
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

    /** All settings that were ever changed, by PID, as of one moment. */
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

    /** The same values without the ids of secrets. Needs no form, since this host may not have it. */
    public FormValues withoutSecrets(FormValues kept) {
        Map<String, List<String>> rest = new TreeMap<>(kept.byField());
        rest.values().removeIf(texts -> secrets.get(texts.get(0)).isPresent());
        return new FormValues(rest);
    }

    /** The same values with the texts of their secrets, for who has to apply them. */
    public FormValues opened(Form form, FormValues kept) {
        FormValues opened = kept;
        for (Field field : form.fields()) {
            if (field.type() == Type.SECRET) {
                Optional<Entry<Secret>> secret = secrets.get(kept.one(field.id()));
                opened = opened.with(
                        field.id(),
                        secret.map(entry -> entry.value().text()).stream().toList());
            }
        }
        return opened;
    }

    @Override
    public Optional<Reason> cannotChange() {
        return group.view().cannotChange(Instant.now());
    }

    /** Each change writes the next line of the journal, so of two changes at the same time one is refused as stale. */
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
        Set<String> named = named(pid, next.values(), lines, line);
        secrets.all().keySet().stream()
                .filter(id -> !named.contains(id))
                .forEach(id -> changes.add(secrets.remove(id)));
        List<Precondition> preconditions = List.of(new Precondition(SLICE, pid, read.revision()), journal.absent(key));
        group.commit(new Commit(changes, preconditions, actor));
    }

    /** The oldest lines, which have to go for the new one. */
    private static Set<String> dropped(TreeMap<String, Entry<Written>> lines, Written line) {
        Set<String> dropped = new HashSet<>();
        int count = 1;
        long characters = line.length();
        for (Map.Entry<String, Entry<Written>> old : lines.descendingMap().entrySet()) {
            characters += old.getValue().value().length();
            if (++count > MOST_LINES || characters > MOST_CHARACTERS) {
                dropped.add(old.getKey());
            }
        }
        return dropped;
    }

    /** All texts in values and journal. Among them are the ids of all secrets that are still needed. */
    private Set<String> named(String pid, FormValues next, TreeMap<String, Entry<Written>> lines, Written line) {
        Map<String, FormValues> set = new TreeMap<>();
        values.all().forEach((key, entry) -> set.put(key, entry.value()));
        set.put(pid, next);
        Set<String> named = new HashSet<>();
        set.values().forEach(one -> one.byField().values().forEach(named::addAll));
        line.texts().forEach(named::add);
        lines.values().forEach(entry -> entry.value().texts().forEach(named::add));
        return named;
    }
}
