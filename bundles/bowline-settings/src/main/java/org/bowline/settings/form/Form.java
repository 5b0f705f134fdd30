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
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.Setting.Choice;
import org.bowline.api.settings.Setting.Field;
import org.bowline.api.settings.Setting.Scope;
import org.bowline.api.settings.Settings;
import org.bowline.api.settings.SettingsForm.Check;

/**
 * The form for one setting.
 *
 * @param pid the PID of the setting
 * @param scope whether the setting is shared or host-local
 * @param check validates the values
 */
public record Form(String pid, Scope scope, String name, String help, List<Field> fields, Check check) {
    private static final int MAX_VALUES = 100;
    private static final long DEFAULT_MAX_LENGTH = 4000; // characters, unless the form sets a limit
    private static final long MULTILINE_THRESHOLD = 1000; // fields with a higher limit allow multiple lines

    /**
     * Validated values that are ready to be stored.
     *
     * @param values the values, with each secret replaced by its id
     * @param secrets the plaintext of new secrets, by id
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

    /** Returns the values for display, with secrets masked and defaults filled in. */
    public Map<String, List<String>> shown(FormValues stored) {
        Map<String, List<String>> shown = new LinkedHashMap<>();
        for (Field field : fields) {
            List<String> set = masked(field.id(), stored.all(field.id()));
            shown.put(field.id(), set.isEmpty() ? field.defaults() : set);
        }
        return shown;
    }

    /** Returns the stored values with defaults filled in. */
    public FormValues effective(FormValues stored) {
        FormValues effective = stored;
        for (Field field : fields) {
            if (stored.all(field.id()).isEmpty()) {
                effective = effective.with(field.id(), field.defaults());
            }
        }
        return effective;
    }

    /** Returns the values of a field, masked if the field is a secret. */
    public List<String> masked(String id, List<String> values) {
        boolean secret =
                field(id).filter(field -> field.type() == Setting.Type.SECRET).isPresent();
        return secret ? values.stream().map(value -> Settings.MASK).toList() : values;
    }

    /**
     * Computes the values that result from a change. A field that is submitted with its displayed value is left
     * unchanged, so clients can submit the whole form.
     *
     * @param stored the stored values
     * @param shown the stored values as they are displayed
     * @throws RefusedException {@code SETTING_INVALID} or {@code SETTING_IN_FILE}
     */
    public Draft draft(FormValues stored, Map<String, List<String>> shown, Map<String, List<String>> requested)
            throws RefusedException {
        FormValues next = stored;
        Map<String, String> secrets = new HashMap<>();
        for (Map.Entry<String, List<String>> entry : requested.entrySet()) {
            Field field = field(entry.getKey()).orElseThrow(() -> invalid("Unknown field " + entry.getKey()));
            List<String> values = entry.getValue().stream().map(String::strip).toList();
            values = values.stream().filter(value -> !value.isEmpty()).toList();
            boolean masked = field.type() == Setting.Type.SECRET && values.contains(Settings.MASK);
            if (masked || values.equals(shown.getOrDefault(field.id(), List.of()))) {
                continue;
            }
            require(field, values);
            if (field.type() == Setting.Type.SECRET && !values.isEmpty()) {
                String id = UUID.randomUUID().toString();
                secrets.put(id, values.get(0));
                values = List.of(id);
            }
            next = next.with(field.id(), values.equals(field.defaults()) ? List.of() : values);
        }
        Optional<Reason> validationError = validationError(next);
        if (validationError.isPresent()) {
            throw invalid(validationError.get().detail());
        }
        return new Draft(next, secrets);
    }

    /** Returns why the values are invalid, or empty if they are valid. */
    public Optional<Reason> validationError(FormValues values) {
        try {
            return check.problem(values.byField()).map(problem -> new Reason(Refusal.SETTING_INVALID, problem));
        } catch (RuntimeException e) { // a plug-in's bug must not break the journal of all settings
            return Optional.of(new Reason(Refusal.SETTING_INVALID, "Validation of " + pid + " failed: " + e));
        }
    }

    private void require(Field field, List<String> values) throws RefusedException {
        if (field.fixed().isPresent()) {
            throw new RefusedException(
                    Refusal.SETTING_IN_FILE,
                    field.name() + " cannot be set here. " + field.fixed().get());
        }
        if (values.size() > (field.many() ? MAX_VALUES : 1)) {
            throw invalid(field.name() + " has too many values (" + values.size() + ")");
        }
        List<String> options = field.options().stream().map(Choice::value).toList();
        for (String value : values) {
            if (!options.isEmpty() && !options.contains(value)) {
                throw invalid(field.name() + " must be one of " + String.join(", ", options));
            }
            switch (field.type()) {
                case NUMBER -> requireNumber(field, value);
                case TEXT, SECRET -> requireText(field, value);
            }
        }
    }

    private void requireNumber(Field field, String value) throws RefusedException {
        long min = field.min().orElse(Long.MIN_VALUE);
        long max = field.max().orElse(Long.MAX_VALUE);
        boolean number = value.matches("-?\\d{1,18}");
        if (!number || Long.parseLong(value) < min || Long.parseLong(value) > max) {
            throw invalid(field.name() + " must be a number from " + min + " to " + max);
        }
    }

    private void requireText(Field field, String value) throws RefusedException {
        long max = field.max().orElse(DEFAULT_MAX_LENGTH);
        if (value.length() < field.min().orElse(0L) || value.length() > max) {
            long min = field.min().orElse(0L);
            throw invalid(field.name() + " must have " + (min > 0 ? min + " to " : "at most ") + max + " characters");
        }
        boolean multiline =
                field.max().filter(limit -> limit > MULTILINE_THRESHOLD).isPresent();
        String text = multiline ? value.replaceAll("[\n\r\t]", " ") : value;
        OptionalInt unseen = DisplayName.firstInvisible(text);
        if (unseen.isPresent()) {
            throw invalid(
                    "%s contains the invisible character U+%04X; remove it".formatted(field.name(), unseen.getAsInt()));
        }
    }

    private RefusedException invalid(String detail) {
        return new RefusedException(Refusal.SETTING_INVALID, name + ": " + detail);
    }
}
