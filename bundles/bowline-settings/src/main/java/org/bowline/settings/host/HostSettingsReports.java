package org.bowline.settings.host;

import java.util.ArrayList;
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
import org.bowline.api.settings.Setting.HostStatus;
import org.bowline.api.settings.Setting.Scope;
import org.bowline.api.settings.Setting.State;
import org.bowline.base.process.HostManagement;
import org.bowline.settings.form.Form;
import org.bowline.settings.system.SystemDrivers.Reach;

/**
 * A snapshot of the settings status that each host reports.
 *
 * @param view the group at the time of the snapshot
 * @param reachable the hosts that are reachable
 * @param reports the reports that refer to this group, by host
 */
public record HostSettingsReports(GroupView view, Set<HostId> reachable, Map<HostId, SettingsReport> reports) {
    /** Takes a snapshot without blocking. */
    public static HostSettingsReports now(Group group, Presence presence) {
        GroupView view = group.view();
        Set<HostId> reachable = new HashSet<>();
        Map<HostId, SettingsReport> reports = new HashMap<>();
        presence.reports().forEach((host, status) -> {
            if (status.reachable()) {
                reachable.add(host);
            }
            SettingsReport.of(status)
                    .filter(report -> report.group().equals(view.id()))
                    .ifPresent(report -> reports.put(host, report));
        });
        return new HostSettingsReports(view, reachable, reports);
    }

    /** Returns the error for each setting that this host failed to apply, keyed by PID. */
    public Map<String, String> faults() {
        SettingsReport own = reports.get(view.self());
        return own == null ? Map.of() : own.failed();
    }

    /**
     * Returns the state of a setting on each host that it applies to, sorted by host name.
     *
     * @param revision the current revision of the setting
     */
    public List<HostStatus> with(Form form, long revision) {
        return view.members().stream()
                .filter(member -> form.scope() == Scope.GROUP || member.id().equals(view.self()))
                .sorted(Comparator.comparing(member -> member.facts().name()))
                .map(member -> state(member, form, revision))
                .toList();
    }

    /** Returns the hosts that report being unable to apply the given operating system setting, sorted by name. */
    public List<HostStatus> unableToApply(String pid) {
        List<HostStatus> hosts = new ArrayList<>();
        for (Member member : view.members()) {
            SettingsReport report = reports.get(member.id());
            if (report != null && !report.reach().allows(pid)) {
                hosts.add(notApplied(member, report.reach()));
            }
        }
        hosts.sort(Comparator.comparing(HostStatus::name));
        return hosts;
    }

    private HostStatus state(Member member, Form form, long revision) {
        if (revision == 0) {
            return on(member, State.APPLIED, "", "");
        }
        SettingsReport report = reports.get(member.id());
        if (report != null && (form.scope() == Scope.HOST || report.revision() >= revision)) {
            return reported(member, report, form.pid());
        }
        String reason = reachable.contains(member.id())
                ? "The host has not applied the change yet."
                : "The host is unreachable. It will apply the change when it reconnects.";
        return on(member, State.PENDING, reason, "");
    }

    private static HostStatus reported(Member member, SettingsReport report, String pid) {
        if (report.failed().containsKey(pid)) {
            return on(
                    member,
                    State.FAILED,
                    report.failed().get(pid),
                    "Fix the cause on the host. The agent retries automatically.");
        }
        if (report.pending().containsKey(pid)) {
            return on(member, State.PENDING, report.pending().get(pid), "");
        }
        if (!report.kept().contains(pid)) {
            return on(member, State.APPLIED, "", "");
        }
        return notApplied(member, report.reach());
    }

    private static HostStatus notApplied(Member member, Reach reach) {
        if (reach == Reach.UNKNOWN) {
            String reason =
                    "Bowline cannot apply this setting on " + member.facts().osId() + ".";
            return on(member, State.KEPT, reason, "Configure the host manually.");
        }
        String reason = reach == Reach.OFF
                ? "Bowline is not allowed to manage the host (system.apply is off)."
                : "The agent needs root to change the operating system.";
        return on(member, State.KEPT, reason, HostManagement.FIX);
    }

    private static HostStatus on(Member member, State state, String reason, String fix) {
        return new HostStatus(member.id(), member.facts().name(), state, reason, fix);
    }
}
