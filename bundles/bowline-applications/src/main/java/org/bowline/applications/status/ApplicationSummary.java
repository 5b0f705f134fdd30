package org.bowline.applications.status;

import static org.bowline.spi.monitoring.AreaSummary.names;

import java.util.List;
import java.util.function.Predicate;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.ApplicationStatus.Health;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.spi.monitoring.AreaSummary.Area;
import org.bowline.spi.monitoring.AreaSummary.State;
import org.bowline.spi.monitoring.SummaryRule;

/** Summarises all applications for the site's status. */
final class ApplicationSummary {
    /** Most important first. */
    private static final List<SummaryRule<ApplicationStatus>> RULES = List.of(
            rule(one -> one.health() == Health.DOWN, State.DOWN, "down"),
            rule(one -> one.health() == Health.UNKNOWN, State.UNKNOWN, "unknown"),
            rule(one -> one.health() == Health.DEGRADED, State.WARNING, "degraded"),
            rule(one -> one.health() == Health.PENDING || !one.activity().isEmpty(), State.BUSY, "changing"),
            rule(one -> one.health() == Health.STOPPED, State.STOPPED, "stopped"));

    private ApplicationSummary() {}

    private static SummaryRule<ApplicationStatus> rule(Predicate<ApplicationStatus> applies, State state, String word) {
        return new SummaryRule<>(applies, state, "%d " + word, ApplicationSummary::ids);
    }

    static AreaSummary of(List<ApplicationStatus> all) {
        List<ApplicationStatus> installed =
                all.stream().filter(one -> one.health() != Health.NOT_INSTALLED).toList();
        if (installed.isEmpty()) {
            return new AreaSummary(Area.APPLICATIONS, State.NONE, "None", "Not installed", "");
        }
        String figure = installed.size() + " installed";
        return SummaryRule.firstMatch(RULES, installed, Area.APPLICATIONS, figure)
                .orElseGet(() -> new AreaSummary(Area.APPLICATIONS, State.OK, figure, "Healthy", ids(installed)));
    }

    private static String ids(List<ApplicationStatus> applications) {
        return names(applications.stream().map(ApplicationStatus::id).toList());
    }
}
