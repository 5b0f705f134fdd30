package org.bowline.applications.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.ApplicationStatus.Health;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.spi.monitoring.AreaSummary.Area;
import org.bowline.spi.monitoring.AreaSummary.State;
import org.junit.jupiter.api.Test;

class ApplicationSummaryTest {
    private static final ApplicationStatus HEALTHY = application("shop", Health.HEALTHY, "");
    private static final ApplicationStatus UPGRADING = application("wiki", Health.HEALTHY, "Upgrading");

    private static ApplicationStatus application(String name, Health health, String activity) {
        return new ApplicationStatus(
                name,
                name,
                name,
                name,
                "1.0.0",
                "",
                1,
                health,
                Optional.empty(),
                1,
                1,
                List.of(),
                List.of(),
                "",
                activity,
                "",
                false,
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    private static AreaSummary summary(ApplicationStatus... all) {
        return ApplicationSummary.of(List.of(all));
    }

    @Test
    void theWorstApplicationsDecideAndAreNamed() {
        ApplicationStatus degraded = application("mail", Health.DEGRADED, "");
        ApplicationStatus unknown = application("maps", Health.UNKNOWN, "");
        ApplicationStatus down = application("till", Health.DOWN, "");

        assertThat(summary(HEALTHY).state()).isEqualTo(State.OK);
        assertThat(summary(HEALTHY, UPGRADING).state()).isEqualTo(State.BUSY);
        assertThat(summary(HEALTHY, UPGRADING, degraded).state()).isEqualTo(State.WARNING);
        assertThat(summary(HEALTHY, degraded, unknown).state()).isEqualTo(State.UNKNOWN);
        assertThat(summary(HEALTHY, degraded, down))
                .isEqualTo(new AreaSummary(Area.APPLICATIONS, State.DOWN, "3 installed", "1 down", "till"));
    }

    @Test
    void aStoppedApplicationIsNeitherGreenNorAnAlarm() {
        assertThat(summary(HEALTHY, application("till", Health.STOPPED, "")))
                .isEqualTo(new AreaSummary(Area.APPLICATIONS, State.STOPPED, "2 installed", "1 stopped", "till"));
    }

    @Test
    void anUninstalledApplicationDoesNotCount() {
        assertThat(summary(application("old", Health.NOT_INSTALLED, "")).state())
                .isEqualTo(State.NONE);
    }

    @Test
    void manyApplicationsAreCountedRatherThanNamed() {
        assertThat(summary(HEALTHY, HEALTHY, HEALTHY, HEALTHY, HEALTHY).detail())
                .endsWith("shop and 2 more");
    }
}
