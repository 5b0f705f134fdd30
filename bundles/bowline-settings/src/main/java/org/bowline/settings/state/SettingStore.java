package org.bowline.settings.state;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.RefusedException;
import org.bowline.settings.form.Form;
import org.bowline.settings.form.FormValues;

/** Stores the settings of one scope and their journal. Thread-safe. */
public interface SettingStore {
    /** The maximum number of entries in a journal. */
    int MAX_JOURNAL_ENTRIES = 500;

    /**
     * A stored setting.
     *
     * @param values the values that are set
     * @param revision the revision of the last change; 0 if there was none
     */
    record Stored(FormValues values, long revision) {
        /** A setting that has never been changed. */
        public static final Stored NEVER = new Stored(FormValues.NONE, 0);
    }

    /** Returns the stored setting without blocking. */
    Stored get(String pid);

    /** Returns the journal, newest first, without blocking. */
    List<JournalEntry> journal();

    /** Returns why this host cannot currently change these settings, or empty if it can. */
    Optional<Reason> cannotChange();

    /**
     * Atomically writes the new values and a journal entry. Blocks on disk I/O or on the group's commit.
     *
     * @param read the stored setting that the new values are based on
     * @throws RefusedException {@code STALE_REVISION} if the store was changed concurrently; read it again and retry
     */
    void write(String pid, Stored read, Form.Draft next, Actor actor) throws IOException;
}
