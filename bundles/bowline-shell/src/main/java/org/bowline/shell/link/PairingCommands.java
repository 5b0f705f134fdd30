package org.bowline.shell.link;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.ActionPlan;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.Pairing;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.ConfirmedCommand;
import org.bowline.spi.shell.UsageException;
import org.bowline.spi.shell.WordCompleter;
import org.jspecify.annotations.Nullable;

/** The commands that change this host's place in its group: each shows its plan first, and then asks. */
public final class PairingCommands {
    private PairingCommands() {}

    /** The base of these commands; pairing makes their plans. */
    abstract static class PairingCommand extends ConfirmedCommand {
        final int carryOut(
                CommandOutput out,
                ActionPlan.Action action,
                Optional<HostId> host,
                String question,
                Callable<String> work)
                throws Exception {
            ActionPlan plan = service(Pairing.class).plan(action, host);
            List<String> lines = new ArrayList<>();
            plan.changes().forEach(change -> lines.add(change.host() + ": " + change.what()));
            plan.stays().forEach(line -> lines.add("Stays: " + line));
            return carryOut(out, new Plan(plan, lines, plan.refused()), question, work);
        }
    }

    /** {@code link:stop}: Stop token generation. */
    @Service
    @Command(scope = "link", name = "stop", description = "Stops token generation: this host leads no more.")
    public static final class StopLeadingCommand extends PairingCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            return carryOut(out, ActionPlan.Action.STOP_LEADING, Optional.empty(), "Stop token generation?", () -> {
                service(Pairing.class).stopLeading(out.actor());
                return "This host stands alone now.";
            });
        }
    }

    /** {@code link:takeover}: a follower that lost its leader leads the group, or a challenged leader leads on. */
    @Service
    @Command(
            scope = "link",
            name = "takeover",
            description = "Makes this host the leader of its group: its leader was lost, or another took over.")
    public static final class TakeoverCommand extends PairingCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            return carryOut(
                    out, ActionPlan.Action.TAKE_OVER, Optional.empty(), "Take over the group on this host?", () -> {
                        service(Pairing.class).takeOver(out.actor());
                        return "This host leads the group now. Who follows is in link:hosts.";
                    });
        }
    }

    /** {@code link:follow}: a challenged leader follows the host that has taken over its group. */
    @Service
    @Command(scope = "link", name = "follow", description = "Follows the host that has taken over this leader's group.")
    public static final class FollowCommand extends PairingCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            return carryOut(out, ActionPlan.Action.YIELD, Optional.empty(), "Follow the host that took over?", () -> {
                service(Pairing.class).yield(out.actor());
                return "This host follows now. What it alone held is in link:aside.";
            });
        }
    }

    /** {@code link:new-identity}: makes a separate host of a machine whose disk was copied. */
    @Service
    @Command(
            scope = "link",
            name = "new-identity",
            description = "Gives this host, a copy of another, a key of its own.")
    public static final class NewIdentityCommand extends PairingCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            return carryOut(
                    out, ActionPlan.Action.NEW_IDENTITY, Optional.empty(), "Give this host a new identity?", () -> {
                        service(Pairing.class).newIdentity(out.actor());
                        return "Its services start again now; then it is a host of its own.";
                    });
        }
    }

    /**
     * {@code link:unlink}: unlinks this host from its leader, or on the leader one of its followers. There it also
     * forgets a host that will never return.
     */
    @Service
    @Command(
            scope = "link",
            name = "unlink",
            description = "Unlinks this host from its leader; on the leader, a follower.")
    public static final class UnlinkCommand extends PairingCommand {
        @Argument(name = "host", description = "Its name, address or id; without it, this host.", multiValued = true)
        @Completion(WordCompleter.HostName.class)
        List<String> words;

        @Option(name = "--forget", description = "Forgets an unreachable host that will never return.")
        boolean forget;

        @Override
        protected int run(CommandOutput out) throws Exception {
            @Nullable String wanted = argument(words, "host");
            if (forget && wanted == null) {
                throw new UsageException("Forget which host? Name it.");
            }
            Pairing pairing = service(Pairing.class);
            HostRow row = wanted == null ? null : hosts().named(wanted);
            if (row == null || row.self() && !forget) {
                return carryOut(out, ActionPlan.Action.UNLINK, Optional.empty(), "Unlink this host?", () -> {
                    pairing.unlink(out.actor());
                    return "This host is unlinked.";
                });
            }
            Optional<HostId> host = Optional.of(row.id());
            if (forget) {
                return carryOut(out, ActionPlan.Action.FORGET, host, "Forget " + row.name() + "?", () -> {
                    pairing.forget(row.id(), out.actor());
                    return row.name() + " is forgotten; if it returns it learns that it is out.";
                });
            }
            return carryOut(out, ActionPlan.Action.UNLINK, host, "Unlink " + row.name() + "?", () -> {
                pairing.unlink(row.id(), out.actor());
                return row.name() + " is unlinked.";
            });
        }
    }
}
