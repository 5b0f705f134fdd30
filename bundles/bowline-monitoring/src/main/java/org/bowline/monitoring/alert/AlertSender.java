package org.bowline.monitoring.alert;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.bowline.api.Actor;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which alerts this host sends for its group. The Raft leader sends all alerts except the lost-leader alert.
 * The other hosts take turns trying to send that one, until a host claims it in its presence report. Not thread-safe.
 */
final class AlertSender {
    /**
     * The presence key for this host's claims: the receivers that it has notified, or is notifying, of a lost leader.
     */
    private static final String CLAIMS = "alerts";

    /** How much longer each host waits than the one before it in line. */
    static final Duration STAGGER = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(AlertSender.class);

    private final Group group;
    private final Presence presence;
    private final Audit audit;
    private final Path folder;
    private final LongSupplier nanos;
    private final Map<String, AlertTracker> leaderTrackers = new HashMap<>(); // by receiver
    private final Map<String, AlertTracker> lostLeaderTrackers = new HashMap<>(); // by receiver
    private final Set<String> claimed = new TreeSet<>();

    AlertSender(Group group, Presence presence, Audit audit, Path folder, LongSupplier nanos) {
        this.group = group;
        this.presence = presence;
        this.audit = audit;
        this.folder = folder;
        this.nanos = nanos;
    }

    /**
     * Sends the alerts that are due, blocking until the receivers respond.
     *
     * @param conditions evaluated only on the leader
     */
    void round(List<AlertReceiver> receivers, Duration delay, Supplier<AlertConditions> conditions) {
        GroupView view = group.view();
        boolean leads = view.leads() && view.leaderLost().isEmpty();
        List<String> names = receivers.stream().map(AlertReceiver::name).toList();
        leaderTrackers.keySet().retainAll(leads ? names : List.of());
        lostLeaderTrackers.keySet().retainAll(names);
        List.copyOf(claimed).stream().filter(name -> !names.contains(name)).forEach(name -> claim(name, false));
        for (AlertReceiver receiver : receivers) {
            reportLostLeader(receiver, view, delay);
            if (leads) {
                AlertTracker tracker = leaderTrackers.computeIfAbsent(
                        receiver.name(), name -> new AlertTracker(new SentAlerts.InGroup(group, name), nanos));
                send(receiver, tracker, tracker.due(conditions.get(), delay));
            }
        }
    }

    private void reportLostLeader(AlertReceiver receiver, GroupView view, Duration delay) {
        AlertTracker tracker = lostLeaderTrackers.computeIfAbsent(
                receiver.name(),
                name -> new AlertTracker(new SentAlerts.InFile(folder.resolve(name + ".json")), nanos));
        boolean notified = !tracker.pendingAllClears().isEmpty();
        boolean lost = view.leaderLost().isPresent();
        List<Alert> due = lost
                ? tracker.due(AlertConditions.leaderLost(view), delay.plus(STAGGER.multipliedBy(rank(view))))
                : tracker.due(AlertConditions.NONE, delay);
        if (lost && !notified && isClaimedByAnother(view, receiver.name())) {
            due = List.of(); // leave the timer running, or a host that cannot deliver would keep resetting it
        }
        claim(receiver.name(), notified || !due.isEmpty());
        send(receiver, tracker, due);
        claim(receiver.name(), !tracker.pendingAllClears().isEmpty());
    }

    /** Returns the other members that this host can reach. */
    private Map<HostId, PresenceReport> others(GroupView view) {
        Map<HostId, PresenceReport> others = new HashMap<>(presence.reports());
        others.remove(view.self());
        others.entrySet()
                .removeIf(one ->
                        !one.getValue().reachable() || view.member(one.getKey()).isEmpty());
        return others;
    }

    private boolean isClaimedByAnother(GroupView view, String receiver) {
        return others(view).values().stream()
                .flatMap(report -> report.text(CLAIMS).stream())
                .anyMatch(claims -> List.of(claims.split(" ")).contains(receiver));
    }

    /**
     * Returns the number of hosts ahead of this one in line. Voters come first, because only voters can detect a lost
     * quorum.
     */
    private long rank(GroupView view) {
        Comparator<HostId> order = Comparator.comparing(
                        (HostId host) -> !view.voters().contains(host))
                .thenComparing(Comparator.naturalOrder());
        return others(view).keySet().stream()
                .filter(other -> order.compare(other, view.self()) < 0)
                .count();
    }

    private void claim(String receiver, boolean mine) {
        if (mine ? claimed.add(receiver) : claimed.remove(receiver)) {
            presence.publish(CLAIMS, String.join(" ", claimed).getBytes(StandardCharsets.UTF_8));
        }
    }

    private void send(AlertReceiver receiver, AlertTracker tracker, List<Alert> due) {
        if (due.isEmpty()) {
            return;
        }
        AlertMessage message = AlertMessage.of(group.view(), due);
        try {
            receiver.deliver(message);
            tracker.delivered(due);
            audit.record(AuditEvent.done(
                    Actor.SYSTEM, "alert.send", receiver.name(), message.text().replace("\n", "; ")));
        } catch (IOException e) {
            if (tracker.failed()) {
                LOG.warn("Cannot deliver an alert to the {}; retrying: {}", receiver.name(), e.getMessage());
                audit.record(AuditEvent.failed(Actor.SYSTEM, "alert.send", receiver.name(), e));
            }
        }
    }
}
