package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.bowline.itests.Agent;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.bowline.itests.release.Releases;
import org.bowline.itests.release.Rollouts;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Deploys the applications module to a cluster that was created without it, and kills agents during an upgrade. */
class ApplicationsModuleLongIT extends ApplicationScenario {
    private static final String FEATURE = "bowline-applications";

    private Releases releases;

    @BeforeAll
    void startWithoutTheModule() throws IOException {
        Path files = TestAgents.fresh("applications");
        releases = new Releases(TestAgents.home(), files);
        site = new KubernetesSite(TestAgents.homeWithout(files, FEATURE, "bowline-site"));
        site.beforeFirstStart(agent -> releases.trust(agent.base()));
        site.startLinked(3, "");
    }

    @Test
    @Order(1)
    void theModuleWorksWithoutARestartOfTheAgents() throws Exception {
        site.createCluster(site.planCluster(site.upload(Inputs.bundle(Inputs.VERSION))));
        assertThat(rest().send("GET", "/applications", BodyPublishers.noBody()).status())
                .isEqualTo(404);
        long pid = site.pid(edge(1));

        new Rollouts(edge(1), Site.TIMEOUT).all(releases.next(FEATURE, "0.1.1", 2));

        shell(0, "content:add " + Inputs.application("guestbook-1.0.0.tar"));
        shell(0, "app:install guestbook --accept unsigned -y");
        assertThat(site.pid(edge(1))).isEqualTo(pid);
        Site.await(
                "the graphs module has measured the pods",
                Duration.ofMinutes(3),
                () -> rest().get("/graphs/applications/guestbook").path("pods").has(2));
    }

    /** The broken pod also blocks its StatefulSet, so the rollback has to delete it. */
    @Test
    @Order(2)
    void otherNodesFinishAnUpgradeAndItsRollbackWhenAgentsAreKilled() throws Exception {
        uploadProbe();
        shell(0, "app:install probe --accept unsigned -y");
        String id = operation(upgrade(edge(3), "probe", probe("mode: crash")));
        awaitHelm(edge(3), "upgrade");
        eventually(() -> assertThat(helmList()).contains("probe probe-1.0.0 pending-upgrade"));

        site.killAgent(edge(3));
        Agent successor = awaitSuccessor(id, edge(3));
        awaitHelm(successor, "upgrade");
        assertThat(site.on(edge(3), "pgrep -x helm || true")).isEmpty();
        site.startAgent(edge(3));
        shell(0, "op:cancel " + id + " -y");
        awaitHelm(successor, "rollback");
        site.killAgent(successor);

        assertThat(awaitOperation(id, "failed")).contains("Cancelled", "Rolled back");
        site.startAgent(successor);
        assertThat(helmList()).contains("probe probe-1.0.0 deployed");
        eventually(() -> assertThat(status("probe").path("health").asString()).isEqualTo("healthy"));
    }

    /** Each start of the working revision appends a line to its log file. */
    @Test
    @Order(3)
    void aStoppedApplicationStartsOnlyWithTheNewRevisionAndStopsAgainIfThatFails() throws Exception {
        String read = "exec -n probe probe-0 -- /bin/busybox cat /data/log";
        long starts = kubectl(read).lines().count();
        shell(0, "app:stop probe -y");

        assertThat(shell(REFUSED, "app:configure probe --set mode=crash --timeout 20 --accept unsigned -y"))
                .contains("stopped again");
        assertThat(status("probe").path("health").asString()).isEqualTo("stopped");
        assertThat(shell(REFUSED, "app:start probe -y")).contains("roll back");
        shell(0, "app:rollback probe --accept unsigned -y");

        assertThat(kubectl(read).lines().count())
                .as("the working revision has started only once, in the rollback")
                .isEqualTo(starts + 1);
        assertThat(shell(0, "app:logs probe --search start")).contains("[probe-0/main] start");
    }

    private void awaitHelm(Agent agent, String command) throws IOException {
        String wait = "until pgrep -f '^[^ ]*/helm %s '; do sleep 0.1; done".formatted(command);
        assertThat(site.on(agent, "timeout 200 sh -c \"" + wait + "\"")).isNotEmpty();
    }

    private Agent awaitSuccessor(String id, Agent killed) throws Exception {
        Callable<String> step = () ->
                String.join("", rest().get("/operations/" + id).findValuesAsString("message")); // ended steps have none
        eventually(() -> assertThat(step.call()).startsWith("Running on ").doesNotContain(killed.name()));
        return site.agent(step.call().substring("Running on ".length()));
    }

    @Test
    @Order(4)
    void packagesOfOldVersionsAreRemoved() throws Exception {
        shell(0, "setting:set bowline.applications keepVersions=1 -y --no-wait");
        Path manifest = save(
                "note.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: note}, data: {text: '{{ kept }}'}}");
        for (int version = 1; version <= 3; version++) {
            Path file = site.lab().directory().resolve("note.tar");
            shell(
                    0,
                    "pack %s --name note --version %d.0.0 --helm %s -o %s"
                            .formatted(manifest, version, Inputs.program("helm"), file));
            site.on(
                    edge(1),
                    "cat %s | %s/bin/bowline --base %s content:add --name note-%d.0.0.tar"
                            .formatted(file, edge(1).home(), edge(1).base(), version));
            shell(
                    0,
                    version == 1
                            ? "app:install note --accept unsigned -y"
                            : "app:upgrade note --to %d.0.0 --accept unsigned -y".formatted(version));
            Files.delete(file);
        }

        assertThat(get("configmap note -n note").at("/data/text").asString()).isEqualTo("{{ kept }}");
        eventually(() -> assertThat(rest().get("/application-packages").findValuesAsString("file"))
                .filteredOn(file -> file.startsWith("note"))
                .containsExactly("note-3.0.0.tar", "note-2.0.0.tar"));
    }
}
