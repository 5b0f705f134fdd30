package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bowline.itests.Agent;
import org.bowline.itests.ClusterCalls;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.bowline.itests.release.Releases;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The host that applies two versions of the example site package is killed, or loses its power, during each step. */
class SiteKillLongIT extends ApplicationScenario {
    private static final String SECRET = "a password that was typed";
    private static final Duration LIMIT = Duration.ofMinutes(15);

    private ExampleSite example;
    private String operation;

    @BeforeAll
    void startTheOperation() throws Exception {
        Releases releases = new Releases(TestAgents.home(), TestAgents.fresh("site-kill"));
        site = TestAgents.kubernetesSite(4, agent -> releases.trust(agent.base()), ExampleSite::trustPublisher);
        example = new ExampleSite(site);
        example.edit(
                "version: 1",
                "version: 1\nreleases: [" + example.link(releases.next("bowline-time", "0.1.1", 2)) + "]");
        example.edit(ExampleSite.bundleName(Inputs.VERSION), example.link(Inputs.bundle(Inputs.PREVIOUS_VERSION)));
        example.edit("workers: all", "workers: 0");
        example.edit("variables:", "variables:\n  password: {type: secret}");
        example.edit("title: Welcome", "database: {password: '${password}'}\n      title: Welcome");
        shell(0, "content:add " + example.pack("ferry-1.site.tar"));
        Map<String, String> variables = example.prepareVariables();
        variables.put("password", SECRET);
        start("ferry:1", variables);
    }

    private void start(String source, Map<String, String> variables) throws IOException {
        // A bundle has almost 1 GB, and all hosts share the cores of one machine with a running cluster.
        Site.awaitHosts(edge(1), site.agents().size(), Site::synced, "all hosts are Synced", LIMIT);
        site.awaitSynced();
        Map<String, ?> request = Map.of("source", source, "variables", variables);
        eventually(() -> assertThat(dryRun("POST", "/site/apply", request)).isEmpty());
        rest().post("/site/apply?accept=unsigned", request);
        operation = rest().get("/site/apply").at("/last/operation").asString();
    }

    /** The site module starts a moment after a restarted agent is ready. */
    private JsonNode readOperation() throws IOException {
        String path = "/operations/" + operation;
        Site.await(
                "the site module is running",
                Site.TIMEOUT,
                () -> rest().send("GET", path, BodyPublishers.noBody()).status() != 503);
        return rest().get(path);
    }

    /** Waits until a step has begun or ended, and returns the host that runs the operation. */
    private Agent awaitStep(String title) throws IOException {
        Site.await("the step " + title + " has begun", LIMIT, () -> {
            JsonNode now = readOperation();
            assertThat(now.path("status").asString()).as("%s", now).isNotEqualTo("failed");
            return now.findValuesAsString("title").stream().anyMatch(step -> step.startsWith(title));
        });
        JsonNode steps = readOperation().path("steps");
        System.out.println("Interrupting " + steps.get(steps.size() - 1));
        String owner = steps.get(steps.size() - 1).path("host").asString();
        for (Agent agent : site.agents()) {
            if (ClusterCalls.id(site.running().get(0), agent).equals(owner)) {
                return agent;
            }
        }
        throw new AssertionError("The operation has ended: " + steps);
    }

    private void killAndRestart(Agent agent) throws IOException {
        site.killAgent(agent);
        site.startAgent(agent);
    }

    private String filesWithTheSecret(Agent agent) throws IOException {
        return site.on(
                agent,
                "cd %s; grep -rlsF '%s' log data/group data/site data/audit || true".formatted(agent.base(), SECRET));
    }

    @Test
    @Order(1)
    void theAgentIsKilledDuringTheRollout() throws Exception {
        killAndRestart(awaitStep("Roll out"));

        assertThat(filesWithTheSecret(edge(1)).lines()).isNotEmpty().allMatch(file -> file.startsWith("data/site/"));
        assertThat(filesWithTheSecret(edge(2))).isEmpty();
    }

    @Test
    @Order(2)
    void allHostsLosePowerWhileTheClusterForms() throws Exception {
        awaitStep("Create");
        eventually(() -> assertThat(rest().get("/cluster").at("/cluster/state").asString())
                .isEqualTo("forming"));

        for (Agent agent : site.agents()) {
            site.powerOff(agent);
        }
        site.powerOn(allAgents());
        example.mountDisk();
    }

    @Test
    @Order(3)
    void theHostWithTheSecretKeepsTheOperationUntilItReturns() throws Exception {
        Agent owner = awaitStep("Install guestbook");
        site.killAgent(owner);

        eventually(() -> assertThat(readOperation().toString()).contains("Waiting for edge-1"));
        site.startAgent(owner);
    }

    @Test
    @Order(4)
    void anotherNodeContinuesOnceNoSecretIsNeeded() throws Exception {
        Agent owner = awaitStep("Install logbook");
        site.killAgent(owner);

        eventually(() -> assertThat(readOperation().toString()).containsPattern("Running on edge-[23]"));
        site.startAgent(owner);
    }

    @Test
    @Order(5)
    void theOperationCompletesThoughTheFirstBackupIsInterrupted() throws Exception {
        awaitStep("Schedule backups");
        killAndRestart(edge(1));

        awaitEnd();
        awaitOperation(operation, "completed");
        site.fetchKubeconfig();
        site.awaitSettled(); // but not healthy, because the older bundle has no Traefik for the Ingresses
        assertThat(site.helm("get", "values", "guestbook", "--namespace=guestbook"))
                .contains(SECRET);
        eventually(() -> assertThat(guestbook("an entry")).contains("an entry"));
        assertThat(shell(0, "site:apply ferry:1 --dry-run")).contains("already matches");
        eventually(() -> assertThat(filesWithTheSecret(edge(1))).isEmpty());
        assertThat(Files.readString(example.receipt())).doesNotContain(SECRET);
    }

    private void awaitEnd() throws IOException {
        Site.await("the operation has ended", LIMIT, () -> readOperation().hasNonNull("ended"));
    }

    @Test
    @Order(6)
    void aSecondPackageChangesASettingAndTheClusterThoughEachStepIsInterrupted() throws Exception {
        example.edit("version: 1", "version: 2");
        example.edit("settings:", "settings:\n  bowline.banner: {text: Second}");
        example.edit(ExampleSite.bundleName(Inputs.PREVIOUS_VERSION), ExampleSite.bundleName(Inputs.VERSION));
        example.edit("workers: 0", "workers: 1");
        example.edit("parameters:", "parameters:\n    kubelet-flags: --max-pods=99");
        String text = Files.readString(example.file());
        example.edit(text.substring(text.indexOf("  - name: logbook"), text.indexOf("backup:")), "");
        shell(0, "content:add " + example.pack("ferry-2.site.tar", "--have=" + example.receipt()));
        start("ferry:2", Map.of());

        killAndRestart(edge(1)); // the setting's step is too short to wait for
        for (String step : List.of("Upgrade", "Change the parameters", "Add")) {
            killAndRestart(awaitStep(step));
        }

        awaitEnd();
        awaitOperation(operation, "completed");
        awaitHealthy(4);
        awaitVersion(Inputs.VERSION);
        assertThat(rest().get("/config/bowline.banner").toString()).contains("Second");
        assertThat(kubectl("get node edge-4 -o jsonpath={.status.capacity.pods}"))
                .isEqualTo("99");
        eventually(() -> assertThat(example.overHttps("guestbook")).contains("Welcome aboard aurora"));
        eventually(() -> assertThat(example.overHttps("logbook"))
                .as("not in the second file")
                .contains("Log"));
        eventually(() -> assertThat(guestbook("")).contains("an entry"));
    }

    @Test
    @Order(7)
    void theLastCheckIsInterruptedAndCompletesOnceTheBackupDiskIsThere() throws Exception {
        String directory = ExampleSite.DISK + "/second";
        start("ferry:2", Map.of("backupDisk", directory));
        eventually(() -> assertThat(readOperation().toString()).contains("separately mounted"));
        shell(0, "op:cancel -y " + operation);
        awaitEnd();
        assertThat(rest().get("/site/apply").at("/last/result").asString()).isEqualTo("failed");

        start("ferry:2", Map.of());
        killAndRestart(awaitStep("Check the whole site"));
        site.on(edge(1), "mkdir " + directory);

        awaitEnd();
        awaitOperation(operation, "completed");
        assertThat(site.on(edge(1), "ls " + directory)).contains(".tar.gz.age");
    }
}
