package org.bowline.monitoring.shell;

import java.util.List;
import java.util.function.Predicate;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operations;
import org.bowline.spi.metrics.UsageHistory;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.spi.monitoring.AreaSummary.State;
import org.bowline.spi.monitoring.SiteStatus;
import org.bowline.spi.monitoring.SiteStatusSource;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.ColouredText;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.ListingCommand;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.Table;
import org.bowline.spi.shell.UsageException;
import org.jspecify.annotations.Nullable;

/** {@code site:status}, which the shell also runs for {@code status}. */
@Service
@RequiresRole(Role.VIEWER)
@Command(
        scope = "site",
        name = "status",
        description = "Summarises the site, and can be shortened to \"status\"."
                + " Exits with code 9 if something needs attention or is unknown.")
@Examples({"site:status", "site:status --usage day", "site:status -o json"})
public final class StatusCommand extends ListingCommand {
    private static final Table<AreaSummary> AREAS = new Table<AreaSummary>()
            .column("area", AreaSummary::area)
            .column("summary", AreaSummary::figure)
            .column("status", area -> coloured(area.label(), area.state()))
            .column("detail", AreaSummary::detail)
            .wide("state", AreaSummary::state);

    @Option(name = "--usage", description = "Shows the recorded usage instead, for the last hour, day or month.")
    @Nullable
    String usage;

    @Override
    protected int run(CommandOutput out) throws Exception {
        if (usage != null) {
            return printUsage(out, service(UsageHistory.class).summarise(usage));
        }
        SiteStatus status = service(SiteStatusSource.class).read();
        if (isHumanReadable()) {
            out.line("%s\n", coloured(verdict(status.state()), status.state()));
        }
        print(out, status, AREAS, status.areas(), "");
        if (isHumanReadable()) {
            status.incidents().forEach(incident -> printIncident(out, incident));
            printSection(out, "In progress:", runningOperations());
        }
        return status.state().needsAttention() ? PARTIAL_FAILURE : OK;
    }

    private static void printIncident(CommandOutput out, SiteStatus.Incident incident) {
        out.line("\n%s", coloured(incident.title(), incident.outage() ? State.DOWN : State.WARNING));
        incident.effects().forEach(effect -> out.line("- %s", effect));
        String advice = incident.detail().isEmpty()
                ? incident.fix()
                : CommandOutput.sentence(incident.detail(), incident.fix());
        if (!advice.isEmpty()) {
            out.line("  %s", advice);
        }
    }

    private int printUsage(CommandOutput out, UsageHistory.Report report) throws UsageException {
        print(out, report, UsageTable.COLUMNS, report.items(), "No usage has been recorded.");
        report.missing().forEach(part -> out.warn(part + "."));
        return report.missing().isEmpty() ? OK : PARTIAL_FAILURE;
    }

    private List<String> runningOperations() {
        return services()
                .query(Operations.class, Operations::operations)
                .flatMap(List::stream)
                .filter(Predicate.not(Operation::finished))
                .map(operation -> operation.title() + " (op:status " + operation.id() + ")")
                .toList();
    }

    private static void printSection(CommandOutput out, String heading, List<String> items) {
        if (!items.isEmpty()) {
            out.line("\n%s", heading);
            items.forEach(item -> out.line("- %s", item));
        }
    }

    private static String verdict(State state) {
        return switch (state) {
            case NONE, OK -> "The site is healthy.";
            case STOPPED -> "The site is healthy, but an application has been stopped.";
            case BUSY -> "A change is in progress.";
            case WARNING -> "The site needs attention.";
            case UNKNOWN -> "The state of part of the site is unknown.";
            case DOWN -> "Part of the site is down.";
        };
    }

    private static ColouredText coloured(String text, State state) {
        return ColouredText.state(text, state == State.OK, state != State.DOWN && state != State.UNKNOWN);
    }
}
