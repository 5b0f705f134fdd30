package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.bowline.itests.release.Releases;
import org.bowline.itests.release.Rollouts;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Deploys the applications module to a cluster that was created without it. */
class ApplicationsModuleLongIT extends ApplicationScenario {
    private static final String FEATURE = "bowline-applications";

    private Releases releases;

    @BeforeAll
    void startWithoutTheModule() throws IOException {
        Path files = TestAgents.fresh("applications");
        Path home = files.resolve(TestAgents.home().getFileName());
        ExternalProgram.run("cp", "-a", TestAgents.home().toString(), home.toString());
        Path features = home.resolve("etc/org.apache.karaf.features.cfg");
        Files.writeString(
                features,
                Files.readString(features).replaceAll(", " + FEATURE + "/[\\w.-]+|" + FEATURE + "/[\\w.-]+, ", ""));
        Path startup = home.resolve("etc/startup.properties");
        Files.writeString(startup, Files.readString(startup).replaceAll("(?m)^.*/" + FEATURE + "/.*\n", ""));
        releases = new Releases(TestAgents.home(), files);
        site = new KubernetesSite(home);
        site.beforeFirstStart(agent -> releases.trust(agent.base()));
        site.startLinked(3, "");
    }

    @Test
    void theModuleWorksWithoutARestartOfTheAgents() throws Exception {
        site.createCluster(site.planCluster(site.upload(Inputs.bundle(Inputs.VERSION))));
        assertThat(rest().send("GET", "/applications", BodyPublishers.noBody()).status())
                .isEqualTo(404);
        long pid = site.pid(edge(1));

        new Rollouts(edge(1), Site.TIMEOUT).all(releases.next(FEATURE, "0.1.1", 2));

        shell(0, "app:add @" + Inputs.application("guestbook-1.0.0.tar"));
        shell(0, "app:install guestbook -y");
        assertThat(site.pid(edge(1))).isEqualTo(pid);
    }
}
