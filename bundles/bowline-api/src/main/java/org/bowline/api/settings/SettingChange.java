package org.bowline.api.settings;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.identity.HostId;

/**
 * A journal entry that records who changed a setting, where and when.
 *
 * @param id the entry id
 * @param pid the PID of the setting
 * @param name the display name of the setting
 * @param scope whether the setting is shared or host-local
 * @param fields the fields that changed
 * @param actor who requested the change
 * @param host the host on which the change was made
 * @param hostName the name of that host, or its id if it is no longer a member
 * @param time the time of the change, according to that host's clock
 * @param cannotRevert why the change cannot currently be reverted on this host; empty if it can
 */
public record SettingChange(
        String id,
        String pid,
        String name,
        Setting.Scope scope,
        List<FieldChange> fields,
        Actor actor,
        HostId host,
        String hostName,
        Instant time,
        Optional<Reason> cannotRevert) {
    public SettingChange {
        fields = List.copyOf(fields);
    }

    /**
     * The change to one field. Secrets are masked.
     *
     * @param field the field id
     * @param name the display name of the field
     * @param from the old values; empty for the default
     * @param to the new values; empty for the default
     */
    public record FieldChange(String field, String name, List<String> from, List<String> to) {
        public FieldChange {
            from = List.copyOf(from);
            to = List.copyOf(to);
        }
    }
}
