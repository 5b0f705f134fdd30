package org.bowline.settings.host;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.bowline.settings.form.FormValues;

/**
 * The shared settings that this host last applied, stored in {@code data/settings/group.json}. The host keeps using
 * them after it leaves the group.
 *
 * @param group the id of the group that the settings came from; initially empty
 * @param values the values by PID, without secrets
 * @param failed the PIDs of settings that failed to apply
 * @param begun the PIDs of settings that are being applied; empty between rounds
 * @param written the PIDs of settings that were written to system files
 */
record AppliedSettings(
        String group, Map<String, FormValues> values, Set<String> failed, Set<String> begun, Set<String> written) {
    static final AppliedSettings NOTHING = new AppliedSettings("", Map.of(), Set.of(), Set.of(), Set.of());

    AppliedSettings {
        values = new TreeMap<>(values);
        failed = new TreeSet<>(failed);
        begun = new TreeSet<>(begun);
        written = new TreeSet<>(written);
    }

    /** Returns a copy that marks the given settings as being applied. */
    AppliedSettings beginning(Set<String> pids) {
        return new AppliedSettings(group, values, failed, pids, written);
    }

    /** Returns whether a setting may have been only partly applied, and must therefore be reapplied in full. */
    boolean isIncomplete(String pid) {
        return failed.contains(pid) || begun.contains(pid);
    }
}
