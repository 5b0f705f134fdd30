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
import org.bowline.api.ConditionWait;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView;
import org.bowline.api.update.Updates;
import org.bowline.api.update.UpdatesView;
import org.bowline.api.update.UpdatesView.HostState;
import org.bowline.spi.shell.ColouredText;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.ListingCommand;
import org.bowline.spi.shell.Table;

/** {@code update:status}: the newest rollout, and what every host has. */
@Service
@Command(scope = "update", name = "status", description = "Shows the newest rollout host by host, and what each has.")
public final class UpdateStatusCommand extends ListingCommand {
    /** An agent that has just started does not know its group yet. */
    private static final Duration START = Duration.ofSeconds(15);

    /**
     * One host.
     *
     * @param lane its part of the newest rollout; empty if it was no member then
     * @param has what it has installed; empty if it is a member no more
     */
    private record Row(HostId host, String name, Optional<HostRollout> lane, Optional<HostState> has) {}

    private static final Table<Row> TABLE = new Table<Row>()
            .column("wave", row -> row.lane().map(HostRollout::wave))
            .column("host", Row::name)
            .column("state", row -> row.lane().map(RolloutFollower::state))
            .column("up-to-date", UpdateStatusCommand::upToDate)
            .column("product", row -> row.has().map(HostState::product))
            .column("beyond", row -> row.has().map(HostState::beyond))
            .column(
                    "problem",
                    row -> row.lane()
                            .flatMap(HostRollout::reason)
                            .or(() -> row.has().flatMap(HostState::reason)))
            .wide("since", row -> row.lane().map(HostRollout::since))
            .wide("id", Row::host);

    @Option(name = "--wait", description = "Seconds to wait until the rollout has ended; then exit code 8.")
    String wait = "0";

    @Override
    protected int run(CommandOutput out) throws Exception {
        Duration limit = waitTime(wait);
        Updates updates = service(Updates.class);
        int code = limit.isZero() ? OK : follow(out, updates, limit);
        UpdatesView view = service(Updates.class).view();
        if (isForPeople()) {
            head(out, view);
        }
        print(out, view, TABLE, rows(view), "There is no host.");
        return code;
    }

    private int follow(CommandOutput out, Updates updates, Duration limit) throws Exception {
        long end = System.nanoTime() + limit.toNanos();
        RolloutFollower follower = new RolloutFollower(out, updates, services());
        ConditionWait.until(
                updates::watch, () -> follower.newest().isPresent(), limit.compareTo(START) < 0 ? limit : START);
        RolloutView rollout = service(Updates.class)
                .view()
                .rollout()
                .orElseThrow(() -> new RefusedException(Refusal.NO_ROLLOUT, "There never was one."));
        return follower.follow(rollout.id(), Duration.ofNanos(Math.max(0, end - System.nanoTime())));
    }

    private static void head(CommandOutput out, UpdatesView view) {
        if (view.rollout().isEmpty()) {
            out.line("There never was a rollout.");
        }
        view.rollout().ifPresent(rollout -> {
            boolean moving =
                    rollout.state() == RolloutView.State.RUNNING || rollout.state() == RolloutView.State.PAUSED;
            out.line(
                    "%s: %s, ordered by %s at %s (%s)",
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

    /** In the order of the rollout, and after it the hosts that are not in it. */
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
        Optional<Boolean> known = row.has().flatMap(HostState::upToDate);
        return ColouredText.state(
                known.map(CommandOutput::text).orElse("unknown"), known.orElse(false), known.isEmpty());
    }
}
