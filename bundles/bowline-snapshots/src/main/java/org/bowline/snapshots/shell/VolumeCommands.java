package org.bowline.snapshots.shell;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.api.console.CommandLine;
import org.bowline.api.RefusedException;
import org.bowline.snapshots.SnapshotRow;
import org.bowline.snapshots.Snapshots;
import org.bowline.snapshots.VolumeMonitor;
import org.bowline.snapshots.VolumePlan;
import org.bowline.snapshots.VolumeStatus;
import org.bowline.snapshots.control.VolumePlanner;
import org.bowline.snapshots.state.Job;
import org.bowline.snapshots.state.Jobs;
import org.bowline.snapshots.state.Snapshot;
import org.bowline.snapshots.state.SnapshotRefusals;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.BowlineCommand;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.ConfirmedCommand;
import org.bowline.spi.shell.ListingCommand;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.ServiceLookup;
import org.bowline.spi.shell.Table;
import org.bowline.spi.shell.UsageException;
import org.bowline.spi.shell.WordCompleter;

/** The {@code volume:*} commands. */
public final class VolumeCommands {
    private static final Duration POLL = Duration.ofMillis(200);

    private VolumeCommands() {}

    /** Looks the service up for each poll, so that the wait survives an update of the Kubernetes driver. */
    private static void await(ServiceLookup services, CommandOutput out, Job started)
            throws IOException, InterruptedException {
        String shown = "";
        Job job = started;
        while (!job.finished()) {
            if (!shown.equals(job.activity())) {
                shown = job.activity();
                out.progress("%s.", shown);
            }
            Thread.sleep(POLL.toMillis());
            job = services.find(Jobs.class)
                    .map(jobs ->
                            jobs.find(started.id()).orElse(started.with(Job.Phase.FINISHED, "The cluster was deleted")))
                    .orElse(job);
        }
        if (!job.failure().isEmpty()) {
            throw new RefusedException(SnapshotRefusals.FAILED, job.failure());
        }
    }

    /** Completes the namespaces that have snapshots. */
    @Service
    public static final class Namespace extends WordCompleter {
        @Override
        protected Stream<String> words(CommandLine line) {
            return query(Snapshots.class, snapshots -> snapshots.list(""))
                    .map(row -> row.claim().replaceFirst("/.*", ""))
                    .distinct();
        }
    }

    /** {@code volume:list} */
    @Service
    @RequiresRole(Role.VIEWER)
    @Command(
            scope = "volume",
            name = "list",
            description = "Lists the volumes, and the age and location of their copies.")
    public static final class ListVolumes extends ListingCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            List<VolumeStatus> volumes = service(VolumeMonitor.class).volumes();
            Table<VolumeStatus> table = new Table<VolumeStatus>()
                    .column("claim", VolumeStatus::claim)
                    .column("node", VolumeStatus::hostName)
                    .column("size", one -> CommandOutput.size(one.bytes()))
                    .column("state", VolumeStatus::state)
                    .column("snapshot", one -> one.newest().map(SnapshotRow::name))
                    .column("age", one -> one.newest().map(SnapshotRow::time).map(Snapshot::describeAge))
                    .column("copies", one -> one.newest().map(SnapshotRow::copies))
                    .wide("volume", VolumeStatus::volume);
            print(out, table, volumes, "The cluster has no volumes.");
            volumes.stream()
                    .filter(one -> isHumanReadable() && !one.problem().isEmpty())
                    .forEach(one -> out.warn(CommandOutput.sentence(one.problem(), one.fix())));
            return OK;
        }
    }

    /** {@code volume:snapshots} */
    @Service
    @RequiresRole(Role.VIEWER)
    @Command(scope = "volume", name = "snapshots", description = "Lists the snapshots of volumes, newest first.")
    public static final class ListSnapshots extends ListingCommand {
        @Argument(name = "volumes", multiValued = true, description = "NAMESPACE or NAMESPACE/CLAIM. Defaults to all.")
        @Completion(Namespace.class)
        List<String> words;

        @Override
        protected int run(CommandOutput out) throws Exception {
            Table<SnapshotRow> table = new Table<SnapshotRow>()
                    .column("name", SnapshotRow::name)
                    .column("claim", SnapshotRow::claim)
                    .column("time", SnapshotRow::time)
                    .column("trigger", SnapshotRow::trigger)
                    .column("size", one -> CommandOutput.size(one.bytes()))
                    .column("copies", SnapshotRow::copies)
                    .wide("pause", one -> one.pauseMillis() + " ms");
            print(
                    out,
                    table,
                    service(Snapshots.class).list(Objects.requireNonNullElse(argument(words, "namespace"), "")),
                    "There are no snapshots.");
            return OK;
        }
    }

    /** {@code volume:snapshot} */
    @Service
    @RequiresRole(Role.OPERATOR)
    @Command(
            scope = "volume",
            name = "snapshot",
            description = "Takes a snapshot of a namespace's volumes, and copies it.")
    public static final class Take extends BowlineCommand {
        @Argument(name = "namespace", multiValued = true, description = "The application's namespace.")
        @Completion(Namespace.class)
        List<String> words;

        @Override
        protected int run(CommandOutput out) throws Exception {
            Job job = service(Snapshots.class).take(required(words, "namespace"), out.actor());
            await(services(), out, job);
            service(Snapshots.class).list(job.namespace()).stream()
                    .filter(one -> one.name().equals(job.snapshot()))
                    .forEach(one -> out.line(
                            "Took the snapshot %s of %s with a pause of %d ms. Stored on: %s.",
                            one.name(), one.claim(), one.pauseMillis(), CommandOutput.text(one.copies())));
            return OK;
        }
    }

    /** {@code volume:snapshot-delete} */
    @Service
    @RequiresRole(Role.DEPLOYER)
    @Command(scope = "volume", name = "snapshot-delete", description = "Deletes snapshots from all hosts.")
    public static final class Delete extends ConfirmedCommand {
        @Option(name = "--all", description = "Deletes all snapshots of the namespace.")
        boolean all;

        @Argument(
                name = "snapshots",
                multiValued = true,
                description = "The namespace, followed by the names of the snapshots.")
        @Completion(Namespace.class)
        List<String> words;

        @Override
        protected int run(CommandOutput out) throws Exception {
            if (words.isEmpty() || all == words.size() > 1) {
                throw new UsageException("Specify a namespace, and either the names of snapshots or --all.");
            }
            Snapshots snapshots = service(Snapshots.class);
            String namespace = words.get(0);
            List<String> names = all
                    ? snapshots.list(namespace).stream()
                            .map(SnapshotRow::name)
                            .distinct()
                            .toList()
                    : words.subList(1, words.size());
            List<String> effects = snapshots.delete(namespace, names, true, out.actor());
            return confirmAndRun(
                    out, new Preview(new VolumePlan(effects, ""), effects, Optional.empty()), "Delete?", () -> {
                        snapshots.delete(namespace, names, false, out.actor());
                        return "Deleted.";
                    });
        }
    }

    /** A command that gives claims new volumes. */
    public abstract static class ReplaceCommand extends ConfirmedCommand {
        @Option(name = "--node", description = "The node for the new volumes. By default, one is chosen for you.")
        @Completion(WordCompleter.HostName.class)
        String node = "";

        @Option(name = "--no-wait", description = "Returns once the operation has started. Follow it with op:wait.")
        boolean noWait;

        @Argument(name = "volumes", multiValued = true, description = "NAMESPACE or NAMESPACE/CLAIM, from volume:list.")
        @Completion(Namespace.class)
        List<String> words;

        final int replace(CommandOutput out, Job.Type type, String snapshot) throws Exception {
            VolumePlanner.Planned planned =
                    service(Snapshots.class).plan(type, required(words, "namespace"), snapshot, node);
            List<String> lines =
                    planned.effects().stream().map(effect -> effect + ".").toList();
            return confirmAndRun(
                    out,
                    new Preview(new VolumePlan(planned.effects(), ""), lines, Optional.empty()),
                    "Continue?",
                    () -> {
                        Job job = service(Snapshots.class).start(planned.job(Job.newId(), out.actor()));
                        if (noWait) {
                            return "Started the operation " + job.id() + ".";
                        }
                        await(services(), out, job);
                        return job.title() + ": completed. The pods are starting.";
                    });
        }
    }

    /** {@code volume:restore} */
    @Service
    @RequiresRole(Role.DEPLOYER)
    @Command(
            scope = "volume",
            name = "restore",
            description = "Restores volumes from a snapshot, and keeps the current ones.")
    public static final class Restore extends ReplaceCommand {
        @Option(
                name = "--snapshot",
                description = "The name, from volume:snapshots. Defaults to the newest available one.")
        String snapshot = "";

        @Override
        protected int run(CommandOutput out) throws Exception {
            return replace(out, Job.Type.RESTORE, snapshot);
        }
    }

    /** {@code volume:move} */
    @Service
    @RequiresRole(Role.DEPLOYER)
    @Command(scope = "volume", name = "move", description = "Moves volumes to another node without losing data.")
    public static final class Move extends ReplaceCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            return replace(out, Job.Type.MOVE, "");
        }
    }
}
