package org.bowline.settings.form;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.bowline.api.DisplayName;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.settings.Setting.Choice;
import org.bowline.api.settings.Setting.Field;
import org.bowline.api.settings.Setting.Scope;
import org.bowline.api.settings.Setting.Type;
import org.bowline.api.settings.Settings;
import org.bowline.api.settings.SettingsForm.Check;

/**
 * The form of one setting.
 *
 * @param pid names the setting
 * @param scope whose it is
 * @param check of its values
 */
public record Form(String pid, Scope scope, String name, String help, List<Field> fields, Check check) {
    private static final int MOST_VALUES = 100;
    private static final long LONGEST = 4000; // characters, where the form does not say
    private static final long LONG = 1000; // a text that may be longer has several lines

    /**
     * Values that are to be stored.
     *
     * @param values with the id of each secret instead of its text
     * @param secrets the texts of new secrets, by id
     */
    public record Draft(FormValues values, Map<String, String> secrets) {
        public Draft {
            secrets = Map.copyOf(secrets);
        }

        @Override
        public String toString() {
            return "draft of " + values.byField().keySet();
        }
    }

    public Optional<Field> field(String id) {
        return fields.stream().filter(field -> field.id().equals(id)).findFirst();
    }

    /** Stored values as people see them: without secrets, and with the defaults of fields that are not set. */
    public Map<String, List<String>> shown(FormValues kept) {
        Map<String, List<String>> shown = new LinkedHashMap<>();
        for (Field field : fields) {
            List<String> set = masked(field.id(), kept.all(field.id()));
            shown.put(field.id(), set.isEmpty() ? field.defaults() : set);
        }
        return shown;
    }

    /** Stored values with the defaults of fields that are not set. */
    public FormValues effective(FormValues kept) {
        FormValues effective = kept;
        for (Field field : fields) {
            if (kept.all(field.id()).isEmpty()) {
                effective = effective.with(field.id(), field.defaults());
            }
        }
        return effective;
    }

    /** The values of a field as people may see them. */
    public List<String> masked(String id, List<String> values) {
        boolean secret = field(id).filter(field -> field.type() == Type.SECRET).isPresent();
        return secret ? values.stream().map(value -> Settings.MASK).toList() : values;
    }

    /**
     * Works out the new values of a change. A value that is equal to what is shown leaves its field as it is, so that
     * the whole form may be sent back.
     *
     * @param kept the stored values
     * @param shown the same as people see them
     * @throws RefusedException {@code SETTING_INVALID}, {@code SETTING_IN_FILE}
     */
    public Draft draft(FormValues kept, Map<String, List<String>> shown, Map<String, List<String>> wanted)
            throws RefusedException {
        FormValues next = kept;
        Map<String, String> secrets = new HashMap<>();
        for (Map.Entry<String, List<String>> one : wanted.entrySet()) {
            Field field = field(one.getKey()).orElseThrow(() -> invalid("No field " + one.getKey()));
            List<String> values = one.getValue().stream().map(String::strip).toList();
            values = values.stream().filter(value -> !value.isEmpty()).toList();
            boolean masked = field.type() == Type.SECRET && values.contains(Settings.MASK);
            if (masked || values.equals(shown.getOrDefault(field.id(), List.of()))) {
                continue;
            }
            require(field, values);
            if (field.type() == Type.SECRET && !values.isEmpty()) {
                String id = UUID.randomUUID().toString();
                secrets.put(id, values.get(0));
                values = List.of(id);
            }
            next = next.with(field.id(), values.equals(field.defaults()) ? List.of() : values);
        }
        Optional<Reason> unfit = unfit(next);
        if (unfit.isPresent()) {
            throw invalid(unfit.get().detail());
        }
        return new Draft(next, secrets);
    }

    /** Why these values cannot be used together; empty if they can. */
    public Optional<Reason> unfit(FormValues values) {
        try {
            return check.problem(values.byField()).map(why -> new Reason(Refusal.SETTING_INVALID, why));
        } catch (RuntimeException e) { // a plug-in's bug must not break the journal of all settings
            return Optional.of(new Reason(Refusal.SETTING_INVALID, "The check of " + pid + " failed: " + e));
        }
    }

    private void require(Field field, List<String> values) throws RefusedException {
        if (field.fixed().isPresent()) {
            throw new RefusedException(
                    Refusal.SETTING_IN_FILE,
                    field.name() + " cannot be set here. " + field.fixed().get());
        }
        if (values.size() > (field.many() ? MOST_VALUES : 1)) {
            throw invalid(field.name() + " has " + values.size() + " values, too many");
        }
        List<String> options = field.options().stream().map(Choice::value).toList();
        for (String value : values) {
            if (!options.isEmpty() && !options.contains(value)) {
                throw invalid(field.name() + " takes " + String.join(", ", options));
            }
            switch (field.type()) {
                case NUMBER -> requireNumber(field, value);
                case TEXT, SECRET -> requireText(field, value);
            }
        }
    }

    private void requireNumber(Field field, String value) throws RefusedException {
        long least = field.min().orElse(Long.MIN_VALUE);
        long most = field.max().orElse(Long.MAX_VALUE);
        boolean number = value.matches("-?\\d{1,18}");
        if (!number || Long.parseLong(value) < least || Long.parseLong(value) > most) {
            throw invalid(field.name() + " takes a number from " + least + " to " + most);
        }
    }

    private void requireText(Field field, String value) throws RefusedException {
        long most = field.max().orElse(LONGEST);
        if (value.length() < field.min().orElse(0L) || value.length() > most) {
            throw invalid(field.name() + " takes at most " + most + " characters");
        }
        boolean lines = field.max().filter(max -> max > LONG).isPresent();
        String text = lines ? value.replaceAll("[\n\r\t]", " ") : value;
        OptionalInt unseen = DisplayName.unseen(text);
        if (unseen.isPresent()) {
            throw invalid("%s has a character that cannot be seen, U+%04X; leave it out"
                    .formatted(field.name(), unseen.getAsInt()));
        }
    }

    private RefusedException invalid(String detail) {
        return new RefusedException(Refusal.SETTING_INVALID, name + ": " + detail);
    }
}
