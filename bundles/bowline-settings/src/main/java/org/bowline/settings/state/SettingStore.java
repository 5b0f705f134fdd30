package org.bowline.settings.state;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.RefusedException;
import org.bowline.settings.form.Form;
import org.bowline.settings.form.FormValues;

/** Stores the settings of one scope and their journal. Safe for use by any thread. */
public interface SettingStore {
    /** Lines that a journal keeps. */
    int MOST_LINES = 500;

    /**
     * A setting as it is stored.
     *
     * @param values that are set
     * @param revision of the last change; 0 if there was none
     */
    record Stored(FormValues values, long revision) {
        /** It was never changed. */
        public static final Stored NEVER = new Stored(FormValues.NONE, 0);
    }

    /** The setting as it is stored now; does not wait. */
    Stored get(String pid);

    /** The journal, the newest first; does not wait. */
    List<JournalEntry> journal();

    /** Why this host cannot change these settings now; empty if it can. */
    Optional<Reason> cannotChange();

    /**
     * Writes other values and a line of the journal, both or nothing. Waits for the disk, or for the group's commit.
     *
     * @param read the setting from which the new values were worked out
     * @throws RefusedException {@code STALE_REVISION} if anything in this store was changed meanwhile: read again, and
     *     try again
     */
    void write(String pid, Stored read, Form.Draft next, Actor actor) throws IOException;
}
