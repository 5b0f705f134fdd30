package org.bowline.shell.diag;

import java.util.List;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.pairing.ReachabilityCheck;
import org.bowline.spi.shell.ColouredText;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.ListingCommand;
import org.bowline.spi.shell.Table;
import org.bowline.spi.shell.WordCompleter;

/** {@code diag:ping}: dials a linked host on each of its addresses, now. */
@Service
@Command(
        scope = "diag",
        name = "ping",
        description = "Looks from here whether a linked host answers, on each of its addresses.")
public final class PingCommand extends ListingCommand {
    @Argument(name = "host", description = "Its name, address or id.", multiValued = true)
    @Completion(WordCompleter.HostName.class)
    List<String> words;

    @Override
    protected int run(CommandOutput out) throws Exception {
        HostRow row = hosts().named(required(words, "host"));
        ReachabilityCheck check = service(Pairing.class).check(row.id());
        Table<ReachabilityCheck.Try> table = new Table<ReachabilityCheck.Try>()
                .column("address", ReachabilityCheck.Try::endpoint)
                .column("answer", PingCommand::answer)
                .column("ms", ReachabilityCheck.Try::millis)
                .column("problem", ReachabilityCheck.Try::failed);
        print(out, check, table, check.tries(), "No address is known.");
        if (isForPeople() && !check.standing().isEmpty()) {
            out.line(check.standing());
        }
        if (check.tries().stream().noneMatch(PingCommand::answered)) {
            throw new RefusedException(
                    Refusal.PEER_UNREACHABLE,
                    "%s answers on none of %d addresses."
                            .formatted(row.name(), check.tries().size()));
        }
        return OK;
    }

    private static boolean answered(ReachabilityCheck.Try attempt) {
        return attempt.failed().isEmpty();
    }

    private static ColouredText answer(ReachabilityCheck.Try attempt) {
        return ColouredText.state(answered(attempt), answered(attempt), false);
    }
}
