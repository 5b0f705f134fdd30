package org.bowline.power.shell;

import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.power.Power;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.ConfirmedCommand;
import org.bowline.spi.shell.RequiresRole;

/** The commands that take this machine down. */
public final class PowerCommands {
    private PowerCommands() {}

    /** The base of these commands. The question names the host, because {@code --host} may have chosen it. */
    abstract static class PowerCommand extends ConfirmedCommand {
        final int carryOut(CommandOutput out, Power.Action action, String verb) throws Exception {
            Power power = service(Power.class);
            Power.Plan plan = power.plan();
            return carryOut(
                    out, new Plan(plan, plan.warnings(), plan.refused()), verb + " " + plan.host() + "?", () -> {
                        power.schedule(action, plan.host(), out.actor());
                        return plan.host() + " goes down in " + plan.delaySeconds() + " seconds.";
                    });
        }
    }

    /** {@code host:reboot}. */
    @Service
    @RequiresRole(Role.ADMIN)
    @Command(scope = "host", name = "reboot", description = "Reboots this machine; needs system.apply.")
    public static final class RebootCommand extends PowerCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            return carryOut(out, Power.Action.REBOOT, "Reboot");
        }
    }

    /** {@code host:poweroff}. It is not called {@code shutdown}, because that word stops only the JVM in Karaf. */
    @Service
    @RequiresRole(Role.ADMIN)
    @Command(scope = "host", name = "poweroff", description = "Shuts this machine down; needs system.apply.")
    public static final class PoweroffCommand extends PowerCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            return carryOut(out, Power.Action.POWEROFF, "Shut down the machine");
        }
    }
}
