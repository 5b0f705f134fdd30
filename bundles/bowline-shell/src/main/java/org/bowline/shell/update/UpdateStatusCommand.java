package org.bowline.shell.update;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView;
import org.bowline.api.update.Updates;
import org.bowline.api.update.UpdatesView;
import org.bowline.api.update.UpdatesView.HostState;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.ColouredText;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.ListingCommand;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.ServiceWait;
import org.bowline.spi.shell.Table;

/** {@code update:status}: shows the latest rollout and the versions on each host. */
@Service
@RequiresRole(Role.VIEWER)
@Command(scope = "update", name = "status", description = "Shows the latest rollout and the versions on each host.")
@Examples({"update:status", "update:status --history"})
public final class UpdateStatusCommand extends ListingCommand {
    /** How long to wait for a newly started agent to load its group's state. */
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(15);

    /**
     * The table row for one host.
     *
     * @param lane the host's progress in the latest rollout; empty if it was not in the group at the time
     * @param installed the host's installed versions; empty if it is no longer in the group
     */
    private record Row(HostId host, String name, Optional<HostRollout> lane, Optional<HostState> installed) {}

    private static final Table<Row> TABLE = new Table<Row>()
            .column("wave", row -> row.lane().map(HostRollout::wave))
            .column("host", Row::name)
            .column("state", row -> row.lane().map(RolloutFollower::state))
            .column("up-to-date", UpdateStatusCommand::upToDate)
            .column("agent", row -> row.installed().map(HostState::product))
            .column("modules", row -> row.installed().map(HostState::beyond))
            .column(
                    "problem",
                    row -> row.lane()
                            .flatMap(HostRollout::reason)
                            .or(() -> row.installed().flatMap(HostState::reason)))
            .wide("since", row -> row.lane().map(HostRollout::since))
            .wide("id", Row::host);

    @Option(name = "--wait", description = "Seconds to wait for the rollout to finish. Exits with code 8 on timeout.")
    String wait = "0";

    @Option(name = "--rollout", description = "Only waits for the rollout with this id, and reports its result.")
    String rolloutId = "";

    @Option(name = "--history", description = "Lists past rollouts instead, with who signed and started each one.")
    boolean history;

    @Override
    protected int run(CommandOutput out) throws Exception {
        Duration limit = waitTime(wait);
        if (!rolloutId.isEmpty()) {
            return new RolloutFollower(out, services()).follow(rolloutId, limit);
        }
        int code = limit.isZero() ? OK : follow(out, limit);
        UpdatesView view = service(Updates.class).view();
        if (history) {
            print(out, RolloutHistory.table(view), view.history(), "There have been no rollouts yet.");
            return code;
        }
        if (isHumanReadable()) {
            printSummary(out, view);
        }
        print(out, view, TABLE, rows(view), "No hosts found.");
        return code;
    }

    private int follow(CommandOutput out, Duration limit) throws Exception {
        long end = System.nanoTime() + limit.toNanos();
        out.resumeWith("update:status");
        ServiceWait<Updates> updates = new ServiceWait<>(services(), Updates.class, Updates::watch);
        updates.until(service -> true, limit); // the agent may still be starting
        updates.until(
                service -> service.view().rollout().isPresent(),
                limit.compareTo(STARTUP_TIMEOUT) < 0 ? limit : STARTUP_TIMEOUT);
        RolloutView rollout = service(Updates.class)
                .view()
                .rollout()
                .orElseThrow(() -> new RefusedException(Refusal.NO_ROLLOUT, "There have been no rollouts yet."));
        return new RolloutFollower(out, services())
                .follow(rollout.id(), Duration.ofNanos(Math.max(0, end - System.nanoTime())));
    }

    private static void printSummary(CommandOutput out, UpdatesView view) {
        if (view.rollout().isEmpty()) {
            out.line("There have been no rollouts yet.");
        }
        view.rollout().ifPresent(rollout -> {
            boolean moving =
                    rollout.state() == RolloutView.State.RUNNING || rollout.state() == RolloutView.State.PAUSED;
            out.line(
                    "%s: %s, started by %s at %s (%s)",
                    rollout.title(),
                    ColouredText.state(rollout.state(), rollout.state() == RolloutView.State.DONE, moving),
                    rollout.orderedBy().name(),
                    rollout.orderedAt(),
                    rollout.id());
            rollout.reason().ifPresent(out::line);
        });
        view.frozen()
                .ifPresent(freeze ->
                        out.line("Frozen by %s since %s: %s", freeze.by().name(), freeze.at(), freeze.reason()));
    }

    /** Returns the hosts in rollout order, followed by the hosts that are not part of the rollout. */
    private static List<Row> rows(UpdatesView view) {
        Map<HostId, HostState> hosts = new LinkedHashMap<>();
        view.hosts().forEach(host -> hosts.put(host.host(), host));
        List<Row> rows = new ArrayList<>();
        view.rollout()
                .map(RolloutView::lanes)
                .orElse(List.of())
                .forEach(lane -> rows.add(new Row(
                        lane.host(), lane.name(), Optional.of(lane), Optional.ofNullable(hosts.remove(lane.host())))));
        hosts.values()
                .forEach(host -> rows.add(new Row(host.host(), host.name(), Optional.empty(), Optional.of(host))));
        return rows;
    }

    private static ColouredText upToDate(Row row) {
        Optional<Boolean> known = row.installed().flatMap(HostState::upToDate);
        return ColouredText.state(
                known.map(CommandOutput::text).orElse("unknown"), known.orElse(false), known.isEmpty());
    }
}
