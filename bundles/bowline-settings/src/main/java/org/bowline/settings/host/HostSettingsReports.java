package org.bowline.settings.host;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.api.settings.Setting.OnHost;
import org.bowline.api.settings.Setting.Scope;
import org.bowline.api.settings.Setting.State;
import org.bowline.settings.form.Form;
import org.bowline.settings.system.SystemDrivers.Reach;

/**
 * What the hosts report about their settings at one moment.
 *
 * @param view of the group then
 * @param reachable those that can be reached
 * @param reports of those that said something about the settings of this group
 */
public record HostSettingsReports(GroupView view, Set<HostId> reachable, Map<HostId, SettingsReport> reports) {
    /** The reports as they are now; does not wait. */
    public static HostSettingsReports now(Group group, Presence presence) {
        GroupView view = group.view();
        Set<HostId> reachable = new HashSet<>();
        Map<HostId, SettingsReport> reports = new HashMap<>();
        presence.heard().forEach((host, said) -> {
            if (said.reachable()) {
                reachable.add(host);
            }
            SettingsReport.of(said)
                    .filter(report -> report.group().equals(view.id()))
                    .ifPresent(report -> reports.put(host, report));
        });
        return new HostSettingsReports(view, reachable, reports);
    }

    /** What this host itself could not apply, with the reasons, by PID. */
    public Map<String, String> faults() {
        SettingsReport own = reports.get(view.self());
        return own == null ? Map.of() : own.failed();
    }

    /**
     * The state of a setting on each host that it is for, by the names of the hosts.
     *
     * @param revision of the setting
     */
    public List<OnHost> with(Form form, long revision) {
        return view.members().stream()
                .filter(member -> form.scope() == Scope.GROUP || member.id().equals(view.self()))
                .sorted(Comparator.comparing(member -> member.facts().name()))
                .map(member -> state(member, form, revision))
                .toList();
    }

    private OnHost state(Member member, Form form, long revision) {
        if (revision == 0) {
            return on(member, State.APPLIED, "", "");
        }
        SettingsReport report = reports.get(member.id());
        if (report != null && (form.scope() == Scope.HOST || report.revision() >= revision)) {
            return reported(member, report, form.pid());
        }
        String why = reachable.contains(member.id()) ? "Not yet." : "It cannot be reached; it follows when it is back.";
        return on(member, State.PENDING, why, "");
    }

    private static OnHost reported(Member member, SettingsReport report, String pid) {
        if (report.failed().containsKey(pid)) {
            return on(
                    member, State.FAILED, report.failed().get(pid), "Mend it on that host; it tries again by itself.");
        }
        if (report.pending().containsKey(pid)) {
            return on(member, State.PENDING, report.pending().get(pid), "");
        }
        if (!report.kept().contains(pid)) {
            return on(member, State.APPLIED, "", "");
        }
        boolean off = report.reach() == Reach.OFF;
        String reason = off
                ? "system.apply is off"
                : "Bowline has no driver for " + member.facts().osId();
        String fix = off
                ? "Set system.apply: true in its etc/bowline.yaml and restart the agent."
                : "Set it by hand on that host.";
        return on(member, State.KEPT, "The system stays as it is: " + reason + ".", fix);
    }

    private static OnHost on(Member member, State state, String reason, String fix) {
        return new OnHost(member.id(), member.facts().name(), state, reason, fix);
    }
}
