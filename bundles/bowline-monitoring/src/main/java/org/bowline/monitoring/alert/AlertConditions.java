package org.bowline.monitoring.alert;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bowline.api.Reason;
import org.bowline.api.group.GroupView;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.update.RolloutView;
import org.bowline.api.update.UpdatesView;
import org.bowline.spi.monitoring.SiteCheck;

/**
 * The problems that currently need attention.
 *
 * @param unknown matches alerts whose state cannot be determined at the moment
 */
record AlertConditions(List<Alert> firing, Predicate<Alert> unknown) {
    static final AlertConditions NONE = new AlertConditions(List.of(), alert -> false);

    private static final String UNREACHABLE = "host-unreachable";
    private static final String ROLLOUT = "rollout-failed";
    private static final String OUTAGE = "site-outage";
    private static final String WARNING = "site-warning";

    /** Returns the conditions as seen by a leader. Each argument is empty while its module is unavailable. */
    static AlertConditions ofLeader(
            Optional<List<HostRow>> hosts, Optional<UpdatesView> updates, Optional<List<SiteCheck.Finding>> site) {
        List<Alert> firing = new ArrayList<>();
        hosts.orElse(List.of()).forEach(row -> firing.addAll(ofHost(row)));
        updates.flatMap(UpdatesView::rollout)
                .flatMap(AlertConditions::ofRollout)
                .ifPresent(firing::add);
        site.orElse(List.of()).stream()
                .filter(problem -> problem.outage() || problem.alert())
                .forEach(problem -> firing.add(Alert.firing(
                        problem.outage() ? OUTAGE : WARNING,
                        problem.subject(),
                        (problem.outage() ? "Outage of " : "Warning about ") + problem.subject(),
                        problem.reason())));
        Set<String> unreachable = firing.stream()
                .filter(alert -> alert.kind().equals(UNREACHABLE))
                .map(Alert::subject)
                .collect(Collectors.toSet());
        return new AlertConditions(firing, alert -> switch (alert.kind()) {
            case ROLLOUT -> updates.isEmpty();
            case OUTAGE, WARNING -> site.isEmpty();
            default -> hosts.isEmpty() || unreachable.contains(alert.subject());
        });
    }

    private static List<Alert> ofHost(HostRow row) {
        if (row.health().state().equals("unreachable")) {
            return List.of(ofCell(UNREACHABLE, row, " is unreachable", row.health()));
        }
        List<Alert> alerts = new ArrayList<>();
        if (row.health().state().equals("unhealthy")) {
            alerts.add(ofCell("host-unhealthy", row, " is unhealthy", row.health()));
        }
        if (row.content().state().equals("not-synced")) {
            alerts.add(ofCell("content-failed", row, " cannot sync its content", row.content()));
        }
        return alerts;
    }

    private static Alert ofCell(String kind, HostRow row, String what, HostRow.Cell cell) {
        return Alert.firing(kind, row.id().value(), row.name() + what, new Reason(cell.reason(), cell.fix()));
    }

    private static Optional<Alert> ofRollout(RolloutView rollout) {
        boolean failed = rollout.state() == RolloutView.State.STOPPED || rollout.state() == RolloutView.State.ENDED;
        return rollout.reason()
                .filter(reason -> failed)
                .map(reason -> Alert.firing(
                        ROLLOUT,
                        rollout.id(),
                        "The rollout of " + rollout.title() + " has failed",
                        new Reason(reason, "See the Updates page.")));
    }

    /** Returns the conditions for a host that has lost its leader, or for a voter that has lost quorum. */
    static AlertConditions leaderLost(GroupView view) {
        String self = view.name(view.self());
        Alert lost = Alert.firing(
                "leader-lost",
                view.id(),
                "The group has no leader",
                new Reason(
                        view.voter()
                                ? self + " cannot reach a quorum of control-plane nodes"
                                : self + " cannot reach a leader",
                        "Bring the missing hosts back online, or click \"Take over\" on the Linked Edge Hosts page."
                                + " If Kubernetes has lost its quorum too, use Recover on the Cluster page instead."));
        return new AlertConditions(List.of(lost), alert -> false);
    }
}
