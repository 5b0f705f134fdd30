package org.bowline.shell.operation;

import static org.bowline.spi.shell.OperationFollower.state;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operation.Status;
import org.bowline.shell.command.Completers;
import org.bowline.spi.rest.ClusterRoles;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.BowlineCommand;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.DetailCommand;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.ListingCommand;
import org.bowline.spi.shell.OperationFollower;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.Table;

/** The commands for managing operations: actions that continue in the background after a request returns. */
public final class OperationCommands {
    private OperationCommands() {}

    /** {@code op:list}: lists running and recently finished operations. */
    @Service
    @RequiresRole(Role.VIEWER)
    @Command(
            scope = "op",
            name = "list",
            description = "Lists running and recent operations, such as links, rollouts and installations.")
    @Examples("op:list")
    public static final class ListOperationsCommand extends ListingCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            OperationLookup lookup = new OperationLookup(services());
            if (lookup.isIncomplete()) {
                out.warn("A module is not running, so its operations are not listed.");
            }
            List<Operation> all = lookup.all()
                    .map(OperationLookup.Found::operation)
                    .sorted(Comparator.comparing(Operation::since).reversed())
                    .toList();
            Table<Operation> table = new Table<Operation>()
                    .column("title", Operation::title)
                    .column("status", operation -> state(operation.status()))
                    .column("steps", ListOperationsCommand::steps)
                    .column("since", operation -> time(operation.since()))
                    .column("id", Operation::id)
                    .column("problem", OperationCommands::problem)
                    .wide("kind", Operation::kind)
                    .wide("ended", operation -> operation.ended().map(OperationCommands::time));
            print(out, table, all, "There are no operations.");
            return OK;
        }

        private static String steps(Operation operation) {
            long done = operation.steps().stream()
                    .filter(step -> step.status() == Status.COMPLETED)
                    .count();
            return done + " of " + operation.steps().size();
        }
    }

    /** {@code op:status}: shows an operation and its steps, and can follow it until it finishes or is paused. */
    @Service
    @RequiresRole(Role.VIEWER)
    @Command(scope = "op", name = "status", description = "Shows an operation and its steps, or follows its progress.")
    @Examples({"op:status ID", "op:status ID --wait 600"})
    public static final class OperationStatusCommand extends DetailCommand {
        @Argument(name = "operation", description = "The operation id from op:list.", multiValued = true)
        @Completion(Completers.OperationId.class)
        List<String> words;

        @Option(
                name = "--wait",
                description =
                        "Seconds to follow the operation. Exits with code 4 if it no longer exists, 5 if it fails,"
                                + " 8 on timeout, or 9 if it is paused.")
        String wait = "0";

        @Override
        protected int run(CommandOutput out) throws Exception {
            String id = required(words, "operation");
            Duration limit = waitTime(wait);
            if (!limit.isZero()) { // after a restart of the agent, this also waits for the operation's module
                return follow(out, id, limit);
            }
            Operation operation = new OperationLookup(services()).find(id).operation();
            print(out, operation, () -> show(out, operation));
            return OK;
        }

        private int follow(CommandOutput out, String id, Duration limit) throws Exception {
            Optional<Operation> settled = new OperationFollower(services(), out).follow(id, limit);
            if (settled.isEmpty()) {
                out.warn("The operation is still in progress. Check op:status " + id + ".");
                return TIMEOUT;
            }
            Operation last = settled.get();
            print(out, last, () -> out.line("%s: %s", last.title(), state(last.status())));
            last.reason().ifPresent(reason -> out.warn(problem(last)));
            return switch (last.status()) {
                case COMPLETED -> OK;
                case FAILED -> REFUSED;
                default -> PARTIAL_FAILURE;
            };
        }

        private static void show(CommandOutput out, Operation operation) {
            out.line("%s: %s", operation.title(), state(operation.status()));
            out.line("Since     %s", time(operation.since()));
            operation.ended().ifPresent(at -> out.line("Ended     %s", time(at)));
            operation.reason().ifPresent(reason -> out.line("Problem   %s", problem(operation)));
            operation.cancelling().ifPresent(effect -> out.line("Cancel    %s", effect));
            for (Operation.Step step : operation.steps()) {
                out.line("  %s  %s  %s  %s", time(step.at()), step.title(), state(step.status()), step.message());
            }
        }
    }

    /** {@code op:cancel}: cancels a running operation. */
    @Service
    @RequiresRole(Role.DEPLOYER)
    @Command(
            scope = "op",
            name = "cancel",
            description = "Cancels an operation. Shows the consequences and asks for confirmation first.")
    @Examples("op:cancel ID")
    public static final class CancelOperationCommand extends BowlineCommand {
        @Argument(name = "operation", description = "The operation id from op:list.", multiValued = true)
        @Completion(Completers.OperationId.class)
        List<String> words;

        @Option(name = "-y", aliases = "--yes", description = "Skips the confirmation prompt.")
        boolean yes;

        @Override
        protected int run(CommandOutput out) throws Exception {
            String id = required(words, "operation");
            OperationLookup.Found found = new OperationLookup(services()).find(id);
            Optional<String> effect = found.operation().cancelling();
            effect.ifPresent(out::line);
            out.confirm(yes || effect.isEmpty(), "Cancel " + found.operation().title() + "?");
            if (found.module() instanceof Clusters clusters) { // cancelling cluster creation deletes the cluster
                ClusterRoles.require(role(), new ClusterChange.Delete(), clusters.view());
            }
            found.module().cancel(id, out.actor());
            out.line("Cancelled. Any cleanup continues in the background; see op:list.");
            return OK;
        }
    }

    /** Formats a time without fractions of a second. */
    private static String time(Instant at) {
        return at.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Returns the problem and its fix on one line, or an empty string if there is no problem. */
    private static String problem(Operation operation) {
        return operation
                .reason()
                .map(reason ->
                        CommandOutput.sentence(reason.detail(), reason.fix()).strip())
                .orElse("");
    }
}
