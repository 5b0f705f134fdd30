package org.bowline.itests.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.ClusterCalls;
import org.bowline.itests.FakeSystemd;
import org.bowline.itests.ProviderFile;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A user creates a two-host cluster, changes a setting for both hosts, and deletes the cluster. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClusterUiIT {
    private static final String PASSWORD = "correct horse battery";
    private static final String PROVIDER = """
            name: idle
            version: %s
            every-node:
              start: echo a secret >"${data}/admin.conf"; echo started on ${node.name}; %s
              credentials: {kubeconfig: admin.conf}
            """;

    @AutoClose
    private static Site site;

    @AutoClose
    private static Chromium chromium;

    @TempDir
    private static Path system;

    private static Agent alpha;
    private static LocalUi a;
    private static LocalUi b;

    @BeforeAll
    static void start() throws Exception {
        site = TestAgents.site("browser-cluster");
        alpha = site.start(TestAgents.agent("alpha", AgentFiles.hash(PASSWORD)));
        Agent beta = site.start(TestAgents.agent("beta", AgentFiles.hash(PASSWORD))
                .with("system: {apply: true, root: " + system + "}"));
        alpha.awaitReady();
        beta.awaitReady();
        Site.link(beta, Site.token(alpha), Site.TIMEOUT);
        Site.awaitHosts(alpha, 2, Site::synced, "two Synced hosts", Site.TIMEOUT);
        chromium = new Chromium();
        a = chromium.signedIn(alpha, "/cluster", PASSWORD);
        b = chromium.signedIn(beta, "/cluster", PASSWORD);
    }

    @Test
    @Order(1)
    void aClusterWithoutKubernetesIsAnAdvancedChoice() {
        a.see("No cluster yet");
        a.look("cluster-none");
        a.press("Create cluster");
        a.see("What the cluster runs", "upload a Kubernetes bundle first");
        a.tick("Roles only");
        a.unfold("Show the plan");
        a.see("becomes a control-plane node", "becomes a worker");
        a.look("cluster-plan");
        a.press("Create");

        a.seeRow("alpha", "Control plane", "Running");
        a.seeRow("beta", "Worker", "Running");
        a.look("cluster-running");
        a.lookNarrow("cluster-running");
        b.seeRow("alpha", "Control plane");
        b.menu("Linked Edge Hosts");
        b.seeRow("beta", "In-Use");
        b.look("hosts-in-use");
    }

    @Test
    @Order(2)
    void aSettingOfTheGroupIsReviewedAppliedAndReverted() {
        a.menu("Configuration");
        a.press("Change Tags");
        a.type("Tags", "harbour");
        a.look("setting-form");
        a.press("Review");
        a.see("Planned changes", "alpha, beta");
        a.look("setting-review");
        a.press("Apply");

        a.see("Applied on all 2 hosts");
        a.look("configuration");
        a.lookNarrow("configuration");
        for (String form : List.of("Content as files", "Proxy", "CA certificates", "Transfer limit", "Log")) {
            a.press("Change " + form); // together these forms cover every field type
            a.checkAndDismiss("setting-" + form.toLowerCase(Locale.ROOT).replace(' ', '-'), form);
        }
        a.press("Journal");
        a.see("harbour");
        a.look("setting-journal");
        a.press("Revert Tags");
        a.look("setting-revert");
        a.press("Confirm");
        b.menu("Configuration");
        b.seeNo("harbour");
    }

    @Test
    @Order(3)
    void afterDeleteAllHostsAreReadyAndStillLinked() {
        a.menu("Cluster");
        a.press("Delete");
        a.see("All hosts will return to Ready");
        a.look("cluster-delete");
        a.press("Confirm");

        a.see("No cluster yet");
        b.menu("Linked Edge Hosts");
        b.seeRow("alpha", "Leader", "Ready");
        b.seeRow("beta", "Follower", "Ready");
    }

    @Test
    @Order(4)
    void aNodeWithAWorkloadHasAdditionalMenuEntries(@TempDir Path folder) throws Exception {
        String provider = upload(folder, "1.0.0", "exec sleep 600");
        ClusterCalls.create(alpha, provider, List.of(alpha), List.of());
        a.seeRow("alpha", "Running");

        a.choose("alpha", "Credentials");
        a.unfold("kubeconfig");
        a.checkAndDismiss("node-credentials", "a secret");
        a.choose("alpha", "Logs");
        a.see("started on alpha");
        a.look("node-logs");
        a.press("Close");
        a.choose("alpha", "Restart");
        a.checkAndDismiss("node-restart", "Planned changes");
        a.choose("alpha", "Replace");
        a.pick("Replace with", "beta");
        a.checkAndDismiss("node-replace", "Planned changes");
        a.press("Add nodes");
        a.pick("Role of beta", "Worker");
        a.see("Planned changes");
        a.look("node-add");
        a.press("Confirm");
        a.seeRow("beta", "Running");
        a.choose("beta", "Remove");
        a.checkAndDismiss("node-remove", "Planned changes");

        upload(folder, "1.0.0", "echo another upload with the running version");
        a.press("Upgrade");
        a.find("input[name=provider]").nth(1).waitFor();
        assertThat(a.find("input[name=provider]:checked").count()).isZero();
        a.press("Cancel");

        upload(folder, "2.0.0", "exit 3");
        a.press("Upgrade");
        a.tick("idle 2.0.0");
        a.see("to idle 2.0.0");
        a.look("cluster-upgrade");
        a.press("Confirm");
        a.seeRow("beta", "Still on idle 1.0.0");
        a.see("The upgrade to idle 2.0.0 has stopped");
        a.look("cluster-upgrade-stopped");
        a.press("Roll back");
        a.look("cluster-roll-back");
        a.press("Confirm");
        ClusterCalls.awaitRunning(alpha, 2);
        a.seeRow("alpha", "Running");

        a.press("Delete"); // otherwise the programs would outlive their agents
        a.press("Confirm");
        a.see("No cluster yet");
    }

    @Test
    @Order(5)
    void aStolenHostIsReplacedAndTheManualStepsAreListed() throws Exception {
        Agent gamma = site.start(TestAgents.agent("gamma", AgentFiles.hash(PASSWORD)));
        gamma.awaitReady();
        Site.link(gamma, Site.token(alpha), Site.TIMEOUT);
        ClusterCalls.create(alpha, "", List.of(alpha), List.of(gamma));

        a.choose("gamma", "Replace");
        a.pick("Replace with", "beta");
        a.tick("The host was stolen");
        a.see("Disconnect gamma from the network");
        a.look("node-stolen");
        a.press("Confirm");

        a.seeRow("beta", "Worker", "Running");
        a.seeNoRow("gamma");
        a.see("After the theft", "Change the passwords of the site's users");
        a.look("cluster-after-theft");
        Site.awaitHosts(alpha, 2, Site::synced, "only alpha and beta", Site.TIMEOUT);
        a.press("Delete");
        a.press("Confirm");
        a.see("No cluster yet");
    }

    @Test
    @Order(6)
    void anotherHostIsRebootedFromTheLeader() throws Exception {
        FakeSystemd systemd = new FakeSystemd(system);
        a.menu("Linked Edge Hosts");
        a.press("Reboot hosts");
        a.pick("Hosts to reboot", "beta");
        a.type("Type “beta” to confirm", "beta");
        a.look("site-reboot");
        a.press("Confirm");

        a.see("Waiting for beta to return");
        a.look("site-reboot-running");
        assertThat(systemd.calls()).singleElement().asString().endsWith("systemctl reboot");
    }

    /** Uploads a version of the provider, and returns its digest once both hosts have it. */
    private static String upload(Path folder, String version, String command) throws Exception {
        Path source = Files.createTempDirectory(folder, version);
        Files.writeString(source.resolve("provider.yaml"), PROVIDER.formatted(version, command));
        String name = "idle-" + version + ".provider";
        String digest = alpha.rest()
                .upload(ProviderFile.write(folder.resolve(name), source), name)
                .findValue("digest")
                .asString();
        site.awaitSynced();
        return digest;
    }
}
