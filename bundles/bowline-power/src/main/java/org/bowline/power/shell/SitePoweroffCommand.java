package org.bowline.power.shell;

import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.RefusedException;
import org.bowline.power.SiteShutdown;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.DetailCommand;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.UsageException;

/** {@code site:poweroff}. Unlike other confirmed commands, it asks for a typed phrase and prints the result. */
@Service
@RequiresRole(Role.ADMIN)
@Command(scope = "site", name = "poweroff", description = "Stops the cluster and shuts down all linked hosts.")
public final class SitePoweroffCommand extends DetailCommand {
    @Option(name = "-y", aliases = "--yes", description = "Skips the confirmation prompt.")
    boolean yes;

    @Option(name = "--dry-run", description = "Shows the plan without changing anything.")
    boolean dry;

    @Override
    protected int run(CommandOutput out) throws Exception {
        SiteShutdown shutdown = service(SiteShutdown.class);
        SiteShutdown.Plan plan = shutdown.plan(out.actor());
        if (dry || plan.refused().isPresent() || !yes && isHumanReadable()) {
            print(out, plan);
        }
        RefusedException.throwIf(plan.refused());
        if (dry) {
            return OK;
        }
        String confirmation = yes ? SiteShutdown.CONFIRMATION : ask(out);
        out.progress("Shutting down. A cluster can take up to two minutes to stop.");
        SiteShutdown.Plan result = shutdown.run(confirmation, out.actor());
        print(out, result);
        return result.poweringOff() == result.hosts().size()
                        && result.warnings().isEmpty()
                ? OK
                : PARTIAL_FAILURE;
    }

    private static String ask(CommandOutput out) throws Exception {
        if (!out.isInteractive()) {
            throw new UsageException("Cannot ask for confirmation without a terminal. Add -y to shut down all hosts.");
        }
        return out.prompt("Type \"" + SiteShutdown.CONFIRMATION + "\" to shut down the site: ");
    }

    private void print(CommandOutput out, SiteShutdown.Plan plan) {
        print(out, plan, () -> {
            plan.hosts().forEach(host -> out.line("%s %s", host.name(), describe(host)));
            plan.warnings().forEach(out::line);
        });
    }

    private static String describe(SiteShutdown.Target host) {
        String role = host.stopsRole() ? "stops its cluster role and " : "";
        return switch (host.outcome()) {
            case POWERS_OFF -> role + "powers off.";
            case STAYS_ON -> role + "stays on: " + CommandOutput.sentence(host.problem(), host.fix());
            case UNREACHABLE -> "is skipped. " + CommandOutput.sentence(host.problem(), host.fix());
        };
    }
}
