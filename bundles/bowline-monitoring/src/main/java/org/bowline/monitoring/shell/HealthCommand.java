package org.bowline.monitoring.shell;

import java.util.List;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.monitoring.alert.Alerts;
import org.bowline.monitoring.health.HealthChecks;
import org.bowline.monitoring.health.HealthChecks.CheckResult;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.ColouredText;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.ListingCommand;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.Table;

/** {@code diag:health}: runs this host's health checks and prints the result of each one. */
@Service
@RequiresRole(Role.VIEWER)
@Command(
        scope = "diag",
        name = "health",
        description = "Runs this host's health checks. Exits with code 9 if any check fails.")
@Examples({"diag:health", "diag:health --test-alert"})
public final class HealthCommand extends ListingCommand {
    private static final Table<CheckResult> RESULTS = new Table<CheckResult>()
            .column("check", CheckResult::name)
            .column("tags", CheckResult::tags)
            .column("healthy", result -> ColouredText.state(result.healthy(), result.healthy(), false))
            .column("problem", result -> result.healthy() ? "" : CommandOutput.sentence(result.reason(), result.fix()));

    private static final Table<Alerts.Delivery> DELIVERIES = new Table<Alerts.Delivery>()
            .column("receiver", Alerts.Delivery::receiver)
            .column("delivered", delivery -> ColouredText.state(delivery.delivered(), delivery.delivered(), false))
            .column("problem", Alerts.Delivery::problem);

    @Option(name = "--tags", description = "Comma-separated names or tags. Prefix one with - to exclude it.")
    String tags = "*";

    @Option(name = "--test-alert", description = "Sends a test alert to all receivers instead. Needs the admin role.")
    boolean testAlert;

    @Override
    protected int run(CommandOutput out) throws Exception {
        if (testAlert) {
            return sendTestAlert(out);
        }
        List<CheckResult> results = service(HealthChecks.class).run(tags);
        print(out, RESULTS, results, "There are no health checks.");
        return results.stream().allMatch(CheckResult::healthy) ? OK : PARTIAL_FAILURE;
    }

    private int sendTestAlert(CommandOutput out) throws Exception {
        require(Role.ADMIN);
        List<Alerts.Delivery> deliveries = service(Alerts.class).test(out.actor());
        print(out, DELIVERIES, deliveries, "No alert receiver is configured.");
        return deliveries.stream().allMatch(Alerts.Delivery::delivered) ? OK : PARTIAL_FAILURE;
    }
}
