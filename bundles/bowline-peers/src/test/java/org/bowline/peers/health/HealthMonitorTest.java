package org.bowline.peers.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.HealthCheck;
import org.bowline.api.peers.HealthReport;
import org.bowline.api.peers.Presence;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class HealthMonitorTest {
    private final HostId self = new TestIdentity().id();
    private final MemoryPresence presence = new MemoryPresence(new MemoryPresence.Board(), self, "boot");
    private final HealthMonitor monitor = new HealthMonitor(presence);

    @Test
    void aHostWithoutComplaintsIsHealthy() throws IOException {
        monitor.checks = List.of(check("store-space", Optional.empty()));

        monitor.round();

        assertThat(published()).isEqualTo(HealthReport.HEALTHY);
        assertThat(presence.reports().get(self).text(HealthReport.KEY))
                .contains("{\"state\":\"healthy\",\"reason\":\"\",\"fix\":\"\"}");
    }

    @Test
    void everyComplaintIsPublishedWithItsFix() throws IOException {
        monitor.checks = List.of(
                check("store-space", complaint("The disk is full", "Free some space")),
                check("clock", complaint("The clock is wrong", "Set it")));

        monitor.round();

        assertThat(published().state()).isEqualTo(HealthReport.State.UNHEALTHY);
        assertThat(published().reason()).isEqualTo("The disk is full; The clock is wrong");
        assertThat(published().fix()).isEqualTo("Free some space; Set it");
    }

    @Test
    void aCheckThatThrowsMakesTheHostUnhealthy() throws IOException {
        monitor.checks = List.of(new HealthCheck() {
            @Override
            public String name() {
                return "store-space";
            }

            @Override
            public Optional<Reason> problem() {
                throw new IllegalStateException("simulated failure");
            }
        });

        monitor.round();

        assertThat(published().state()).isEqualTo(HealthReport.State.UNHEALTHY);
        assertThat(published().reason()).contains("store-space");
    }

    @Test
    void longComplaintsAreTruncatedToFitInPresence() throws IOException {
        monitor.checks = List.of(check("x", complaint("€".repeat(2000), "\"".repeat(2000))));

        monitor.round();

        assertThat(published().reason()).startsWith("€€").endsWith("…");
        assertThat(presence.reports().get(self).values().get(HealthReport.KEY))
                .hasSizeLessThanOrEqualTo(Presence.MAX_VALUE);
    }

    private HealthReport published() throws IOException {
        return new JsonMapper()
                .readValue(presence.reports().get(self).values().get(HealthReport.KEY), HealthReport.class);
    }

    private static Optional<Reason> complaint(String reason, String fix) {
        return Optional.of(new Reason(reason, fix));
    }

    private static HealthCheck check(String name, Optional<Reason> problem) {
        return new HealthCheck() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public Optional<Reason> problem() {
                return problem;
            }
        };
    }
}
