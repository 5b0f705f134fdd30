package org.bowline.power.shell;

import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.power.Power;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.ConfirmedCommand;
import org.bowline.spi.shell.RequiresRole;

/** The commands that reboot or shut down this machine. */
public final class PowerCommands {
    private PowerCommands() {}

    /** The common base class. The prompt includes the host name, because {@code --host} may target another machine. */
    abstract static class PowerCommand extends ConfirmedCommand {
        final int carryOut(CommandOutput out, Power.Action action, String verb) throws Exception {
            Power power = service(Power.class);
            Power.Plan plan = power.plan();
            return confirmAndRun(
                    out, new Preview(plan, plan.warnings(), plan.refused()), verb + " " + plan.host() + "?", () -> {
                        power.schedule(action, plan.host(), out.actor())
                                .warnings()
                                .forEach(out::warn);
                        return plan.host() + " will go down in " + plan.delaySeconds() + " seconds.";
                    });
        }
    }

    /** {@code host:reboot}. */
    @Service
    @RequiresRole(Role.ADMIN)
    @Command(
            scope = "host",
            name = "reboot",
            description = "Reboots this machine. Requires 'bowline manage-host' or system.apply.")
    public static final class RebootCommand extends PowerCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            return carryOut(out, Power.Action.REBOOT, "Reboot");
        }
    }

    /**
     * {@code host:poweroff}. The command is not named {@code shutdown}, because Karaf already has a command with that
     * name, which stops only the JVM.
     */
    @Service
    @RequiresRole(Role.ADMIN)
    @Command(
            scope = "host",
            name = "poweroff",
            description = "Shuts down this machine. Requires 'bowline manage-host' or system.apply.")
    public static final class PoweroffCommand extends PowerCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            return carryOut(out, Power.Action.POWEROFF, "Shut down the machine");
        }
    }
}
