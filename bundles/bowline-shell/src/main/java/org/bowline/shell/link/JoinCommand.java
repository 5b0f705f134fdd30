package org.bowline.shell.link;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.ConditionWait;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.LinkPreview;
import org.bowline.api.pairing.LinkView;
import org.bowline.api.pairing.Pairing;
import org.bowline.spi.shell.BowlineCommand;
import org.bowline.spi.shell.ColouredText;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.UsageException;

/** {@code link:join}: Link this device to another, with the token that the other shows. */
@Service
@Command(scope = "link", name = "join", description = "Links this host to the leader whose token is pasted.")
public final class JoinCommand extends BowlineCommand {
    /** How a token is refused of which only the first lines were read. */
    private static final Set<Refusal> INCOMPLETE = Set.of(Refusal.TOKEN_NOT_BASE64, Refusal.TOKEN_NOT_JSON);

    private static final String MORE = "This is not a whole token yet. Paste the rest, or Enter: ";

    /** A token and what its leader said of it. */
    private record Checked(String token, LinkPreview preview) {
        @Override
        public String toString() {
            return "pasted token";
        }
    }

    @Argument(
            name = "token",
            description =
                    "What the leader shows. Better leave it out: it is asked for, or read from standard input, and stays out of process lists.",
            censor = true,
            multiValued = true)
    List<String> words;

    @Option(name = "-y", aliases = "--yes", description = "Does not ask.")
    boolean yes;

    @Option(name = "--dry-run", description = "Only runs the checks; nothing is used up.")
    boolean dry;

    @Option(name = "--wait", description = "Seconds to wait for the end; 0 leaves it to link:status.")
    String wait = "60";

    @Override
    protected int run(CommandOutput out) throws Exception {
        String token = String.join(" ", words); // one token, also if it was broken into words
        Duration limit = waitTime(wait);
        if (!yes && !dry && !out.answers()) {
            throw new UsageException("Nobody can confirm here: say it with -y.");
        }
        Pairing pairing = service(Pairing.class);
        Checked checked = token.isEmpty() ? ask(out, pairing) : new Checked(token, pairing.preview(token));
        LinkPreview preview = checked.preview();
        describe(out, preview);
        RefusedException.throwIf(preview.checks().stream()
                .flatMap(check -> check.failed().stream())
                .findFirst());
        if (dry) {
            return OK;
        }
        // A follower takes no token but its own leader's, which only tells where that one is now.
        boolean linked = pairing.link().follower();
        String question = linked ? "Go on with %s at that address?" : "Link this host to %s?";
        out.confirm(yes, question.formatted(preview.leaderName()));
        LinkView.Operation begun = pairing.link(checked.token(), out.actor());
        String done = linked
                ? preview.leaderName() + " is found. This host stays linked to it."
                : "Linked. The group is in link:hosts.";
        return limit.isZero() ? OK : follow(out, pairing, begun, limit, done);
    }

    /** Asks for the token, and for more while what was pasted is not a whole one. */
    private static Checked ask(CommandOutput out, Pairing pairing) throws Exception {
        String pasted = out.ask("Token: ");
        while (true) {
            try {
                return new Checked(pasted, pairing.preview(pasted));
            } catch (RefusedException e) {
                String more = INCOMPLETE.contains(e.refusal()) ? more(out) : "";
                if (more.isEmpty()) {
                    throw e;
                }
                pasted += "\n" + more;
            }
        }
    }

    /** A person ends with an empty line. In a pipe one comes before the token, as {@code link:token} prints it. */
    private static String more(CommandOutput out) throws IOException {
        String line = out.ask(MORE);
        return line.isEmpty() && !out.answers() ? out.ask(MORE) : line;
    }

    private static void describe(CommandOutput out, LinkPreview preview) {
        out.line(
                "Leader %s at %s, group %s of %d, %d s left.",
                preview.leaderName(),
                preview.leaderAddress(),
                preview.groupId(),
                preview.members(),
                preview.left().toSeconds());
        for (LinkPreview.Check check : preview.checks()) {
            out.line("  %s %s: %s", mark(check.failed().isEmpty()), check.title(), check.detail());
        }
        preview.brings().forEach(line -> out.line("  It brings: %s", line));
        preview.givesWay().forEach(line -> out.line("  Gives way: %s", line));
    }

    private static ColouredText mark(boolean good) {
        return ColouredText.state(good ? "ok  " : "no  ", good, false);
    }

    private static int follow(CommandOutput out, Pairing pairing, LinkView.Operation begun, Duration limit, String done)
            throws Exception {
        Set<String> told = new HashSet<>();
        boolean ended = ConditionWait.until(pairing::watch, () -> ended(out, now(pairing, begun), told), limit);
        if (!ended) {
            out.line("It still goes on: look at link:status.");
            return TIMEOUT;
        }
        LinkView.Operation last = now(pairing, begun);
        if (last.status() == Status.COMPLETED) {
            out.line(done);
            return OK;
        }
        RefusedException.throwIf(last.reason());
        return CANCELLED;
    }

    private static LinkView.Operation now(Pairing pairing, LinkView.Operation begun) {
        return pairing.link()
                .last()
                .filter(last -> last.id().equals(begun.id()))
                .orElse(begun);
    }

    /** Tells each step once, when it has ended. */
    private static boolean ended(CommandOutput out, LinkView.Operation now, Set<String> told) {
        for (LinkView.Step step : now.steps()) {
            if (step.status().over() && told.add(step.title())) {
                out.line("  %s %s", mark(step.status() == Status.COMPLETED), step.title());
            }
        }
        return now.status().over();
    }
}
