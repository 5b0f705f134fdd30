package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.itests.release.AgentCopy;
import org.bowline.itests.release.Rollouts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator unpacks a newer version over the old installation directory and restarts the agent. */
class AgentUpgradeSlowIT {
    @TempDir
    private Path files;

    @Test
    void anInPlaceUpgradeKeepsTheData() throws Exception {
        Path home = files.resolve("bowline-agent");
        AgentCopy.of(TestAgents.home(), home, "0.1.5");
        try (Site site = new Site(home, TestAgents.fresh("upgrade"))) {
            Agent agent = site.start(TestAgents.agent("alpha")).awaitReady();
            assertThat(Rollouts.versions(agent, "org.bowline.api")).containsExactly("0.1.5");
            Path text = Files.writeString(files.resolve("kept.txt"), "kept");
            String digest = agent.rest().upload(text, "kept.txt").path("digest").asString();
            agent.stop();

            Files.move(home, files.resolve("old"));
            AgentCopy.of(TestAgents.home(), home, "0.1.6");
            agent.start().awaitReady();

            assertThat(Rollouts.versions(agent, "org.bowline.api")).containsExactly("0.1.6");
            assertThat(Rollouts.versions(agent, "org.bowline.content")).containsExactly("0.1.6");
            assertThat(Site.digestOf(agent, digest)).isEqualTo(digest);
        }
    }
}
