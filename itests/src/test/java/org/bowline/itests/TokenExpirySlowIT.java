package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;

/** Tests the two-minute token lifetime in real time, with a follower whose clock is three hours off. */
class TokenExpirySlowIT {
    private static final Path FAKETIME = Path.of("/usr/lib/x86_64-linux-gnu/faketime/libfaketime.so.1");

    private static final Duration TIMEOUT = Site.TIMEOUT;

    @Test
    void tokenExpiryDependsOnlyOnTheLeadersClock() throws Exception {
        assumeTrue(Files.exists(FAKETIME), "needs Debian's faketime");
        try (Site site = TestAgents.site("expiry")) {
            Agent leader = site.start(TestAgents.agent("alpha"));
            Agent follower = site.add(TestAgents.agent("beta"))
                    .with("LD_PRELOAD", FAKETIME.toString())
                    .with("FAKETIME", "+3h")
                    .with("DONT_FAKE_MONOTONIC", "1")
                    .with("FAKETIME_FORCE_MONOTONIC_FIX", "0") // otherwise timed waits would busy-loop
                    .start();
            leader.awaitReady();
            follower.awaitReady();
            assertThat(clockOf(follower)).isAfter(clockOf(leader).plus(2, ChronoUnit.HOURS));

            String first = Site.token(leader);
            Site.await(
                    "another token",
                    TIMEOUT.multipliedBy(2),
                    () -> !shown(leader).equals(first));
            assertThat(Site.failure(follower, first, TIMEOUT)).isEqualTo("token-expired");

            String second = shown(leader);
            Site.link(follower, second, TIMEOUT);
            Site.awaitHosts(leader, 2, Site::synced, "two Synced hosts", TIMEOUT);
            assertThat(shown(leader)).isNotEqualTo(second);
            Site.await(
                    "the follower's clock offset is shown",
                    TIMEOUT,
                    () -> clockText(leader, follower).equals("3 hours ahead"));
        }
    }

    private static String shown(Agent leader) throws java.io.IOException {
        return leader.rest().get("/leader").path("token").path("text").asString();
    }

    private static String clockText(Agent leader, Agent follower) throws java.io.IOException {
        return Site.row(leader, follower.name()).path("clock").path("text").asString();
    }

    private static Instant clockOf(Agent agent) throws java.io.IOException {
        return Instant.parse(Site.row(agent, agent.name()).path("lastContact").asString());
    }
}
