package org.bowline.volumes.shell;

import java.time.Instant;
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
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.base.operation.Run;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.BowlineCommand;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.ConfirmedCommand;
import org.bowline.spi.shell.DetailCommand;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.ListingCommand;
import org.bowline.spi.shell.OperationCommand;
import org.bowline.spi.shell.PlanText;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.Table;
import org.bowline.spi.shell.UsageException;
import org.bowline.spi.shell.WordCompleter;
import org.bowline.volumes.SnapshotRow;
import org.bowline.volumes.Snapshots;
import org.bowline.volumes.VolumeList;
import org.bowline.volumes.VolumeMonitor;
import org.bowline.volumes.VolumeStatus;
import org.bowline.volumes.control.ClusterReader;
import org.bowline.volumes.control.Replacement;
import org.bowline.volumes.control.Replacements;
import org.bowline.volumes.control.VolumeEraser;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.SnapshotRefusals;

/** The commands for volumes and their snapshots. */
public final class VolumeCommands {
    private VolumeCommands() {}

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

    /** Completes the ids of volumes. */
    @Service
    public static final class VolumeId extends WordCompleter {
        @Override
        protected Stream<String> words(CommandLine line) {
            return query(ClusterReader.class, reader -> reader.recorded().all())
                    .map(volume -> volume.source().volume());
        }
    }

    /** {@code volume:list} */
    @Service
    @RequiresRole(Role.VIEWER)
    @Command(
            scope = "volume",
            name = "list",
            description = "Lists the volumes, and the age and location of their copies.")
    @Examples("volume:list")
    public static final class ListVolumes extends ListingCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            VolumeList volumes = service(VolumeMonitor.class).volumes();
            Table<VolumeStatus> table = new Table<VolumeStatus>()
                    .column("claim", VolumeStatus::claim)
                    .column("host", VolumeStatus::hostName)
                    .column("size", one -> one.bytes().map(CommandOutput::size))
                    .column(
                            "capacity",
                            one -> Optional.of(one.capacity())
                                    .filter(bytes -> bytes > 0)
                                    .map(CommandOutput::size))
                    .column("state", VolumeStatus::state)
                    .column("snapshot", one -> one.newest().map(SnapshotRow::name))
                    .column("age", one -> one.newest().map(row -> Snapshot.describeAge(row.time(), Instant.now())))
                    .column("copies", one -> one.newest().map(SnapshotRow::copies))
                    .wide("verified", one -> one.newest().flatMap(SnapshotRow::verified))
                    .column("volume", VolumeStatus::volume);
            print(out, volumes, table, volumes.items(), "There are no volumes.");
            if (isHumanReadable()) {
                for (VolumeStatus volume : volumes.items()) {
                    boolean inUse = volume.state() != VolumeStatus.State.UNUSED
                            && volume.state() != VolumeStatus.State.REPLACED;
                    if (inUse && !volume.note().isEmpty()) {
                        out.progress("%s: %s.", volume.claim(), volume.note());
                    }
                }
                volumes.items().stream()
                        .flatMap(volume -> volume.problem().stream())
                        .map(problem -> CommandOutput.sentence(problem.detail(), problem.fix()))
                        .distinct()
                        .forEach(out::warn);
                volumes.ageSeconds().ifPresent(age -> out.progress("Status age: %d s", age));
            }
            return OK;
        }
    }

    /** {@code snapshot:list} */
    @Service
    @RequiresRole(Role.VIEWER)
    @Command(scope = "snapshot", name = "list", description = "Lists the snapshots of volumes, newest first.")
    @Examples("snapshot:list shop")
    public static final class ListSnapshots extends ListingCommand {
        @Argument(name = "volumes", multiValued = true, description = "NAMESPACE or NAMESPACE/CLAIM. Defaults to all.")
        @Completion(Namespace.class)
        List<String> words = List.of();

        @Override
        protected int run(CommandOutput out) throws Exception {
            Table<SnapshotRow> table = new Table<SnapshotRow>()
                    .column("name", SnapshotRow::name)
                    .column("claim", SnapshotRow::claim)
                    .column("time", SnapshotRow::time)
                    .column("reason", SnapshotRow::label)
                    .column("size", one -> CommandOutput.size(one.bytes()))
                    .column("copies", SnapshotRow::copies)
                    .column("application", SnapshotRow::application)
                    .column("volume", SnapshotRow::volume)
                    .wide("key", SnapshotRow::keyHolders)
                    .wide("pause", one -> one.pauseMillis() + " ms");
            print(
                    out,
                    table,
                    service(Snapshots.class).list(Objects.requireNonNullElse(argument(words, "namespace"), "")),
                    "There are no snapshots.");
            return OK;
        }
    }

    /** {@code snapshot:create} */
    @Service
    @RequiresRole(Role.OPERATOR)
    @Command(
            scope = "snapshot",
            name = "create",
            description = "Takes a snapshot of a namespace's volumes, and copies it.")
    @Examples("snapshot:create shop")
    public static final class Take extends BowlineCommand {
        @Argument(name = "namespace", multiValued = true, description = "The application's namespace.")
        @Completion(Namespace.class)
        List<String> words = List.of();

        @Override
        protected int run(CommandOutput out) throws Exception {
            Run<Job> run = service(Snapshots.class).take(required(words, "namespace"), out.actor());
            awaitOperation(out, run.id(), SnapshotRefusals.FAILED);
            Job job = run.state();
            service(Snapshots.class).list(job.namespace()).stream()
                    .filter(one -> one.name().equals(job.snapshot()))
                    .forEach(one -> out.line(
                            "Took the snapshot %s of %s with a pause of %d ms. Stored on: %s.",
                            one.name(), one.claim(), one.pauseMillis(), CommandOutput.text(one.copies())));
            return OK;
        }
    }

    /** {@code snapshot:delete} */
    @Service
    @RequiresRole(Role.DEPLOYER)
    @Command(scope = "snapshot", name = "delete", description = "Deletes snapshots from all hosts.")
    @Examples("snapshot:delete shop SNAPSHOT")
    public static final class DeleteSnapshots extends ConfirmedCommand {
        @Option(name = "--all", description = "Deletes all snapshots of the namespace.")
        boolean all;

        @Argument(
                name = "snapshots",
                multiValued = true,
                description = "The namespace, followed by the names of the snapshots.")
        @Completion(Namespace.class)
        List<String> words = List.of();

        @Override
        protected int run(CommandOutput out) throws Exception {
            if (words.isEmpty() || all == (words.size() > 1)) {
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
            return confirmAndRun(out, snapshots.planDelete(namespace, names), "Delete?", approval -> {
                service(Snapshots.class).delete(namespace, names, approval, out.actor());
                return "Deleted.";
            });
        }
    }

    /** A command that gives claims new volumes. */
    public abstract static class ReplaceCommand extends OperationCommand {
        // Not --host, which selects the agent that runs the command.
        @Option(name = "--to-host", description = "The host for the new volumes. By default, one is chosen for you.")
        @Completion(WordCompleter.HostName.class)
        String host = "";

        @Argument(name = "volumes", multiValued = true, description = "NAMESPACE or NAMESPACE/CLAIM, from volume:list.")
        @Completion(Namespace.class)
        List<String> words = List.of();

        final int replace(CommandOutput out, Job.Type type, String snapshot, String newClaim) throws Exception {
            Replacement request = Replacement.of(type, required(words, "namespace"), snapshot, host)
                    .as(newClaim);
            Plan plan = service(Replacements.class).prepare(request).plan();
            return confirmAndRun(out, plan, "Continue?", approval -> {
                Run<Job> run = service(Replacements.class).start(request, approval, out.actor());
                return follow(out, run.id(), SnapshotRefusals.FAILED);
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
    @Examples({"volume:restore shop", "volume:restore shop/uploads --snapshot SNAPSHOT --as uploads-old"})
    public static final class Restore extends ReplaceCommand {
        @Option(
                name = "--snapshot",
                description = "The name, from snapshot:list. Without it, only unavailable volumes are restored.")
        String snapshot = "";

        @Option(name = "--as", description = "Restores into a new claim with this name, and leaves the original alone.")
        String newClaim = "";

        @Override
        protected int run(CommandOutput out) throws Exception {
            return replace(out, Job.Type.RESTORE, snapshot, newClaim);
        }
    }

    /** {@code volume:move} */
    @Service
    @RequiresRole(Role.DEPLOYER)
    @Command(scope = "volume", name = "move", description = "Moves volumes to another host without losing data.")
    @Examples("volume:move shop --to-host edge-2")
    public static final class Move extends ReplaceCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            return replace(out, Job.Type.MOVE, "", "");
        }
    }

    /** {@code volume:reset} */
    @Service
    @RequiresRole(Role.DEPLOYER)
    @Command(scope = "volume", name = "reset", description = "Gives claims empty volumes, and keeps the current ones.")
    @Examples("volume:reset shop/cache")
    public static final class Reset extends ReplaceCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            return replace(out, Job.Type.RESET, "", "");
        }
    }

    /** {@code volume:delete} */
    @Service
    @RequiresRole(Role.DEPLOYER)
    @Command(scope = "volume", name = "delete", description = "Erases a volume that is not in use.")
    @Examples("volume:delete ID --dry-run")
    public static final class Delete extends DetailCommand {
        @Option(name = "--confirm", description = "The volume's claim, as NAMESPACE/CLAIM. Skips the prompt.")
        String confirm = "";

        @Option(name = "-y", aliases = "--yes", description = "Has no effect, because data is erased. Use --confirm.")
        boolean yes;

        @Option(name = "--dry-run", description = "Shows the plan without changing anything.")
        boolean dryRun;

        @Argument(name = "volume", multiValued = true, description = "The volume's id, from volume:list.")
        @Completion(VolumeId.class)
        List<String> words = List.of();

        @Override
        protected int run(CommandOutput out) throws Exception {
            String id = required(words, "volume");
            Plan plan = service(VolumeEraser.class).plan(id);
            print(out, plan, () -> PlanText.lines(plan).forEach(out::line));
            RefusedException.throwIf(plan.refused());
            if (dryRun) {
                return OK;
            }
            String claim = plan.phrase();
            String typed = confirm.isEmpty() && out.isInteractive()
                    ? out.prompt("Type \"" + claim + "\" to confirm: ")
                    : confirm;
            if (!typed.equals(claim)) {
                throw new UsageException("Nothing was erased. To erase the volume, add --confirm " + claim);
            }
            String result = service(VolumeEraser.class).erase(id, Approval.of(plan), out.actor());
            if (isHumanReadable()) {
                out.line("%s.", result);
            }
            return OK;
        }
    }
}
