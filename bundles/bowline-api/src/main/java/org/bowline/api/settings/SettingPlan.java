package org.bowline.api.settings;

import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;

/**
 * The result of a dry run of a change to a setting.
 *
 * @param pid the PID of the setting
 * @param name the display name of the setting
 * @param revision the revision of the setting that the plan is based on
 * @param fields the fields that would change; empty if they already have the requested values
 * @param hosts the names of the affected hosts
 * @param refused why the change is not currently allowed on this host; empty if it is allowed
 * @param notApplied the affected hosts that would store the setting but not apply it, each with the reason and the fix.
 *     Hosts that have not reported their state are omitted.
 */
public record SettingPlan(
        String pid,
        String name,
        long revision,
        List<SettingChange.FieldChange> fields,
        List<String> hosts,
        Optional<Reason> refused,
        List<Setting.HostStatus> notApplied) {
    public SettingPlan {
        fields = List.copyOf(fields);
        hosts = List.copyOf(hosts);
        notApplied = List.copyOf(notApplied);
    }
}
