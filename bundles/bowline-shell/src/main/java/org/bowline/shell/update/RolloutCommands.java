package org.bowline.shell.update;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Plan;
import org.bowline.api.update.Updates;
import org.bowline.shell.command.Completers;
import org.bowline.shell.command.WaitingCommand;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.BowlineCommand;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.UsageException;
import org.bowline.spi.shell.WordCompleter;

/** The commands that start, pause, resume and freeze rollouts. */
public final class RolloutCommands {
    private RolloutCommands() {}

    /** The base class of the commands that start a rollout. They show the plan and then ask for confirmation. */
    abstract static class RolloutCommand extends WaitingCommand {
        /** @param start returns the id of the rollout */
        final int start(CommandOutput out, Plan plan, ConfirmedAction start) throws Exception {
            String[] id = {""};
            return carryOut(
                    out,
                    plan,
                    plan.title() + "?",
                    approval -> {
                        id[0] = start.run(approval);
                        return "Rollout " + id[0] + " has started." + followHint("update:status");
                    },
                    limit -> new RolloutFollower(out, services()).follow(id[0], limit));
        }
    }

    /** {@code update:apply}: rolls out a release to all hosts. */
    @Service
    @RequiresRole(Role.DEPLOYER)
    @Command(scope = "update", name = "apply", description = "Rolls out a release to all hosts of the site.")
    @Examples({"update:apply bowline 0.2.0 --dry-run", "update:apply bowline 0.2.0 --first edge-3"})
    public static final class ApplyCommand extends RolloutCommand {
        @Argument(
                name = "release",
                description = "The release's name and version, or a prefix of its digest.",
                multiValued = true)
        @Completion(Completers.Release.class)
        List<String> words;

        @Option(name = "--max-failures", description = "The number of hosts that may fail before the rollout stops.")
        String maxFailures = "0";

        @Option(name = "--first", description = "The hosts to update first, separated by commas.")
        @Completion(WordCompleter.HostName.class)
        String first = "";

        @Override
        protected int run(CommandOutput out) throws Exception {
            int failureLimit = number("--max-failures", maxFailures, 0, Integer.MAX_VALUE);
            Updates updates = service(Updates.class);

            Digest release = ReleaseLookup.find(services(), words).digest();
            Set<HostId> chosen = new HashSet<>();
            for (String host : first.isEmpty() ? new String[0] : first.split(",")) {
                chosen.add(hosts().resolve(host).id());
            }
            Plan plan = updates.plan(release, chosen);
            return start(out, plan, approval -> updates.start(release, failureLimit, chosen, approval, out.actor()));
        }
    }

    /** {@code update:remove}: removes a plug-in from all hosts. */
    @Service
    @RequiresRole(Role.DEPLOYER)
    @Command(scope = "update", name = "remove", description = "Removes a plug-in from all hosts of the site.")
    @Examples("update:remove com.example.hello")
    public static final class RemovePluginCommand extends RolloutCommand {
        @Argument(
                name = "plug-in",
                description = "The plug-in's release name, or the name of one of its features.",
                multiValued = true)
        List<String> words;

        @Override
        protected int run(CommandOutput out) throws Exception {
            String name = required(words, "plug-in");
            Updates updates = service(Updates.class);
            Plan plan = updates.planRemoval(name);
            return start(out, plan, approval -> updates.remove(name, approval, out.actor()));
        }
    }

    /** {@code update:rollback}: restores the versions that all hosts ran before the latest rollout. */
    @Service
    @RequiresRole(Role.DEPLOYER)
    @Command(
            scope = "update",
            name = "rollback",
            description = "Rolls back the latest rollout on all hosts. Repeat it to roll back earlier ones.")
    @Examples("update:rollback")
    public static final class RollbackCommand extends RolloutCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            Updates updates = service(Updates.class);
            return start(out, updates.planRollBack(), approval -> updates.rollBack(approval, out.actor()));
        }
    }

    /** {@code update:pause}: prevents further hosts from starting the update. */
    @Service
    @RequiresRole(Role.DEPLOYER)
    @Command(
            scope = "update",
            name = "pause",
            description = "Pauses the rollout. Hosts that are already updating will finish.")
    @Examples("update:pause")
    public static final class PauseCommand extends BowlineCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            service(Updates.class).pause(out.actor());
            out.line("Rollout paused: no more hosts will start updating. Continue with update:resume.");
            return OK;
        }
    }

    /** {@code update:resume}: resumes a paused or stopped rollout. */
    @Service
    @RequiresRole(Role.DEPLOYER)
    @Command(scope = "update", name = "resume", description = "Resumes a paused or stopped rollout.")
    @Examples("update:resume")
    public static final class ResumeCommand extends BowlineCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            service(Updates.class).resume(out.actor());
            out.line("Rollout resumed. Hosts that rolled back will try again. Check update:status.");
            return OK;
        }
    }

    /** {@code update:freeze}: blocks rollouts. */
    @Service
    @RequiresRole(Role.ADMIN)
    @Command(scope = "update", name = "freeze", description = "Blocks all rollouts, or allows them again.")
    @Examples({"update:freeze \"Audit until Friday\"", "update:freeze --off"})
    public static final class FreezeCommand extends BowlineCommand {
        @Argument(
                name = "reason",
                description = "The reason for the freeze, which is shown to other users.",
                multiValued = true)
        List<String> words;

        @Option(name = "--off", description = "Allows rollouts again.")
        boolean off;

        @Override
        protected int run(CommandOutput out) throws Exception {
            String reason = String.join(" ", words).strip();
            if (reason.isEmpty() != off) {
                throw new UsageException("Either give a short reason for the freeze, or use --off.");
            }
            service(Updates.class).freeze(reason, out.actor());
            out.line(
                    off
                            ? "Rollouts are allowed again."
                            : "Rollouts are frozen: none can start or continue until you run update:freeze --off.");
            return OK;
        }
    }
}
