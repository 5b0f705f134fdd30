package org.bowline.shell.update;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.api.update.RolloutView;
import org.bowline.api.update.UpdatePlan;
import org.bowline.api.update.Updates;
import org.bowline.shell.command.Completers;
import org.bowline.shell.command.WaitingCommand;
import org.bowline.spi.shell.BowlineCommand;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.UsageException;
import org.bowline.spi.shell.WordCompleter;

/** The commands that begin a rollout, steer it, or forbid all of them. */
public final class RolloutCommands {
    private RolloutCommands() {}

    /** The base of the commands that begin a rollout: they show its plan first, and then ask. */
    abstract static class RolloutCommand extends WaitingCommand {
        /** @param start returns the id of the rollout */
        final int start(CommandOutput out, UpdatePlan plan, String question, Callable<String> start) throws Exception {
            Updates updates = service(Updates.class);
            String[] id = {""};
            return carryOut(
                    out,
                    new Plan(plan, ReleaseLookup.lines(plan), plan.refused()),
                    question,
                    () -> {
                        id[0] = start.call();
                        return "Rollout " + id[0] + " goes on by itself: look at update:status.";
                    },
                    limit -> new RolloutFollower(out, updates, services()).follow(id[0], limit));
        }
    }

    /** {@code update:apply}: orders a release to be rolled out to all hosts. */
    @Service
    @Command(scope = "update", name = "apply", description = "Rolls a release out to all hosts of the group.")
    public static final class ApplyCommand extends RolloutCommand {
        @Argument(
                name = "release",
                description = "Its name and version, or the beginning of its digest.",
                multiValued = true)
        @Completion(Completers.Release.class)
        List<String> words;

        @Option(name = "--max-failures", description = "Hosts that may fail; one more stops the rollout.")
        String maxFailures = "0";

        @Option(name = "--first", description = "Hosts that go before all others, separated by commas.")
        @Completion(WordCompleter.HostName.class)
        String first = "";

        @Override
        protected int run(CommandOutput out) throws Exception {
            int most = number("--max-failures", maxFailures, 0, Integer.MAX_VALUE);
            Updates updates = service(Updates.class);

            Digest release = ReleaseLookup.find(updates, words).digest();
            Set<HostId> chosen = new HashSet<>();
            for (String host : first.isEmpty() ? new String[0] : first.split(",")) {
                chosen.add(hosts().named(host).id());
            }
            UpdatePlan plan = updates.plan(release, chosen);
            String question = "Roll %s out to %d hosts?"
                    .formatted(plan.title(), plan.steps().size());
            return start(out, plan, question, () -> updates.start(release, most, chosen, out.actor()));
        }
    }

    /** {@code update:remove}: takes a plug-in off all hosts. */
    @Service
    @Command(scope = "update", name = "remove", description = "Takes a plug-in off all hosts of the group.")
    public static final class RemovePluginCommand extends RolloutCommand {
        @Argument(
                name = "plug-in",
                description = "The name of its releases, or of one of its features.",
                multiValued = true)
        List<String> words;

        @Override
        protected int run(CommandOutput out) throws Exception {
            String name = required(words, "plug-in");
            Updates updates = service(Updates.class);
            UpdatePlan plan = updates.planRemoval(name);
            String question =
                    "Remove %s from %d hosts?".formatted(name, plan.steps().size());
            return start(out, plan, question, () -> updates.remove(name, out.actor()));
        }
    }

    /** {@code update:rollback}: brings all hosts back to the set before the newest rollout. */
    @Service
    @Command(
            scope = "update",
            name = "rollback",
            description = "Undoes the newest rollout on all hosts; the next rollback undoes the one before.")
    public static final class RollbackCommand extends RolloutCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            Updates updates = service(Updates.class);
            Optional<String> newest = newest(updates); // before the plan, which may be of another already
            UpdatePlan plan = updates.planRollBack();
            String question = "Roll back (%s) on %d hosts?"
                    .formatted(plan.title(), plan.steps().size());
            return start(out, plan, question, () -> {
                if (!newest(updates).equals(newest)
                        || !updates.planRollBack().title().equals(plan.title())) {
                    throw new RefusedException(
                            Refusal.STALE_REVISION, "Another rollout was ordered since, or this one has ended");
                }
                return updates.rollBack(out.actor());
            });
        }

        /** With its end: a rollback after that would be of the rollout before. */
        private static Optional<String> newest(Updates updates) {
            return updates.view().rollout().map(rollout -> rollout.id() + (rollout.state() == RolloutView.State.ENDED));
        }
    }

    /** {@code update:pause}: no further host begins. */
    @Service
    @Command(scope = "update", name = "pause", description = "Lets hosts end what they have begun; no other begins.")
    public static final class PauseCommand extends BowlineCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            service(Updates.class).pause(out.actor());
            out.line("Paused: no further host begins. Go on with update:resume.");
            return OK;
        }
    }

    /** {@code update:resume}: a paused or stopped rollout goes on. */
    @Service
    @Command(scope = "update", name = "resume", description = "Lets a rollout go on that is paused or stopped.")
    public static final class ResumeCommand extends BowlineCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            service(Updates.class).resume(out.actor());
            out.line("It goes on; hosts that went back try once more. Look at update:status.");
            return OK;
        }
    }

    /** {@code update:freeze}: forbids rollouts. */
    @Service
    @Command(scope = "update", name = "freeze", description = "Forbids rollouts until update:unfreeze.")
    public static final class FreezeCommand extends BowlineCommand {
        @Argument(name = "reason", description = "Why, for people.", multiValued = true)
        List<String> words;

        @Override
        protected int run(CommandOutput out) throws Exception {
            String reason = String.join(" ", words).strip();
            if (reason.isEmpty()) {
                throw new UsageException("Why? Say it in a few words.");
            }
            service(Updates.class).freeze(reason, out.actor());
            out.line("Frozen: no rollout begins or goes on. Allow them with update:unfreeze.");
            return OK;
        }
    }

    /** {@code update:unfreeze}: allows rollouts again. */
    @Service
    @Command(scope = "update", name = "unfreeze", description = "Allows rollouts again.")
    public static final class UnfreezeCommand extends BowlineCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            service(Updates.class).freeze("", out.actor());
            out.line("Rollouts are allowed again.");
            return OK;
        }
    }
}
