package org.bowline.settings.state;

import java.time.Instant;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.identity.HostId;
import org.bowline.settings.form.FormValues;

/**
 * One change in a journal.
 *
 * @param id the entry id, which is unique across the shared and host-local journals
 * @param pid the PID of the changed setting
 * @param time the time of the change, according to the clock of {@code host}
 */
public record JournalEntry(
        String id, String pid, List<StoredFieldChange> differences, Actor actor, HostId host, Instant time) {
    /** Returns the given values with this change reverted. */
    public FormValues without(FormValues values) {
        FormValues before = values;
        for (StoredFieldChange change : differences) {
            before = before.with(change.field(), change.from());
        }
        return before;
    }
}
