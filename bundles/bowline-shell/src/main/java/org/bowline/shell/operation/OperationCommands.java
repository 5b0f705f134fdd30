package org.bowline.shell.operation;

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
import org.bowline.api.ConditionWait;
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operation.Status;
import org.bowline.shell.command.Completers;
import org.bowline.spi.shell.BowlineCommand;
import org.bowline.spi.shell.ColouredText;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.DetailCommand;
import org.bowline.spi.shell.ListingCommand;
import org.bowline.spi.shell.Table;

/** The commands for operations: work that goes on after its order was answered. */
public final class OperationCommands {
    private OperationCommands() {}

    /** {@code op:list}: what goes on, and what ended last. */
    @Service
    @Command(scope = "op", name = "list", description = "Lists links, rollouts and orders to the cluster, as they go.")
    public static final class ListOperationsCommand extends ListingCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            List<Operation> all = new OperationLookup(services())
                    .all()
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
            print(out, table, all, "Nothing goes on.");
            return OK;
        }

        private static String steps(Operation operation) {
            long done = operation.steps().stream()
                    .filter(step -> step.status() == Status.COMPLETED)
                    .count();
            return done + " of " + operation.steps().size();
        }
    }

    /** {@code op:show}: one operation, step by step. */
    @Service
    @Command(scope = "op", name = "show", description = "Shows one operation step by step.")
    public static final class ShowOperationCommand extends DetailCommand {
        @Argument(name = "operation", description = "Its id, as op:list shows it.", multiValued = true)
        @Completion(Completers.OperationId.class)
        List<String> words;

        @Override
        protected int run(CommandOutput out) throws Exception {
            String id = required(words, "operation");
            Operation operation = new OperationLookup(services()).find(id).operation();
            print(out, operation, () -> show(out, operation));
            return OK;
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

    /** {@code op:cancel}: ends an operation before its time. */
    @Service
    @Command(scope = "op", name = "cancel", description = "Cancels an operation, after telling what that does.")
    public static final class CancelOperationCommand extends BowlineCommand {
        @Argument(name = "operation", description = "Its id, as op:list shows it.", multiValued = true)
        @Completion(Completers.OperationId.class)
        List<String> words;

        @Option(name = "-y", aliases = "--yes", description = "Does not ask.")
        boolean yes;

        @Override
        protected int run(CommandOutput out) throws Exception {
            String id = required(words, "operation");
            OperationLookup.Found found = new OperationLookup(services()).find(id);
            Optional<String> effect = found.operation().cancelling();
            effect.ifPresent(out::line);
            out.confirm(yes || effect.isEmpty(), "Cancel " + found.operation().title() + "?");
            found.module().cancel(id, out.actor());
            out.line("Cancelled. What undoes it goes on by itself: look at op:list.");
            return OK;
        }
    }

    /** {@code op:watch}: follows one operation until it has ended, or somebody has to decide. */
    @Service
    @Command(
            scope = "op",
            name = "watch",
            description = "Follows one operation; exit code 4 if it is gone, 5 if it failed, 8 if it goes on,"
                    + " 9 if it stands still.")
    public static final class WatchOperationCommand extends BowlineCommand {
        @Argument(name = "operation", description = "Its id, as op:list shows it.", multiValued = true)
        @Completion(Completers.OperationId.class)
        List<String> words;

        @Option(name = "--wait", description = "Seconds to wait at most; then exit code 8.")
        String wait = "3600";

        /** What a step is of: hosts may share a name. */
        private record Part(Optional<HostId> host, String title) {}

        @Override
        protected int run(CommandOutput out) throws Exception {
            String id = required(words, "operation");
            Duration limit = waitTime(wait);
            OperationLookup lookup = new OperationLookup(services());
            OperationFollower follower = new OperationFollower(lookup, id, System::nanoTime);
            boolean rests = ConditionWait.until(
                    lookup::watch,
                    () -> {
                        follower.look().steps().forEach(step -> tell(out, step));
                        return follower.rests();
                    },
                    limit);
            if (!rests) {
                out.warn("It still goes on: look at op:show " + id + ".");
                return TIMEOUT;
            }
            Operation last = follower.last();
            out.line("%s: %s", last.title(), state(last.status()));
            last.reason().ifPresent(reason -> out.warn(problem(last)));
            return switch (last.status()) {
                case COMPLETED -> OK;
                case FAILED -> REFUSED;
                default -> PARTLY;
            };
        }

        private static void tell(CommandOutput out, Operation.Step step) {
            Part part = new Part(step.host(), step.title());
            out.progressOf(part, "  %s %s %s", step.title(), state(step.status()), step.message());
        }
    }

    private static ColouredText state(Status status) {
        return ColouredText.state(CommandOutput.title(status), status == Status.COMPLETED, status != Status.FAILED);
    }

    /** To the second, as people read it. */
    private static String time(Instant at) {
        return at.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** What went wrong, in one line; empty if nothing did. */
    private static String problem(Operation operation) {
        return operation
                .reason()
                .map(why -> CommandOutput.sentence(why.detail(), why.fix()).strip())
                .orElse("");
    }
}
