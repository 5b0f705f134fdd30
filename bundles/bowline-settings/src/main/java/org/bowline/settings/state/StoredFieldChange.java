package org.bowline.settings.state;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.bowline.settings.form.FormValues;

/**
 * The stored form of a change to one field. Secrets are represented by their ids.
 *
 * @param from the old values; empty if the field was not set
 * @param to the new values; empty if the field was cleared
 */
public record StoredFieldChange(String field, List<String> from, List<String> to) {
    public StoredFieldChange {
        from = List.copyOf(from);
        to = List.copyOf(to);
    }

    /** Returns the fields that differ between two sets of values. */
    public static List<StoredFieldChange> between(FormValues before, FormValues after) {
        TreeSet<String> fields = new TreeSet<>(before.byField().keySet());
        fields.addAll(after.byField().keySet());
        List<StoredFieldChange> differences = new ArrayList<>();
        for (String field : fields) {
            if (!before.all(field).equals(after.all(field))) {
                differences.add(new StoredFieldChange(field, before.all(field), after.all(field)));
            }
        }
        return differences;
    }
}
