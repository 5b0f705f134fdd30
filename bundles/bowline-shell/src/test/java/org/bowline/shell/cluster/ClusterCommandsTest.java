package org.bowline.shell.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterView.NodeState;
import org.bowline.api.cluster.ClusterView.State;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.plan.Plan;
import org.bowline.shell.FakeContent;
import org.bowline.shell.FakePairing;
import org.bowline.shell.server.TestShell;
import org.bowline.shell.server.TestShell.Ran;
import org.bowline.testkit.FakeClusters;
import org.bowline.testkit.FakeClusters.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class ClusterCommandsTest extends ClusterShellScenario {
    /** Runs a command without waiting for the nodes, which never settle unless the test says so. */
    private Ran run(String line) throws Exception {
        return shell.run("", line.replace(" -y", " -y --no-wait").split(" "));
    }

    private List<ClusterChange> orders() {
        return clusters.requests.stream().map(Request::change).toList();
    }

    @Test
    void statusWithoutAClusterListsProvidersAndFreeHosts() throws Exception {
        Ran result = run("cluster:status");

        assertThat(result.code()).as(result.error()).isZero();
        assertThat(result.out())
                .startsWith("There is no cluster. Available providers: roles-only, etcd 3.4 (0d0d0d0d0d0d).\n")
                .contains("alpha  192.0.2.1        free")
                .contains("The host has not synced all content yet: gamma is 40 % synced.");
    }

    @Test
    void statusShowsEachNodeAndExitsWith9IfOneHasFailed() throws Exception {
        clusters.change(PAIR, LOCAL);
        clusters.setState(State.RUNNING, NodeState.FAILED, "Port 2379 is taken");

        Ran result = run("cluster:status -c host,role,state,problem");

        assertThat(result.code()).isEqualTo(9);
        assertThat(result.out()).startsWith("""
                        demo: degraded (beta has failed), Roles only, since 2026-11-25T04:30:00Z
                        Leaders: alpha
                        HOST   ROLE           STATE    PROBLEM
                        alpha  control-plane  running \s
                        beta   worker         failed   Port 2379 is taken. Check the log.
                        """);
        assertThat(run("cluster:status -o csv -c host,facts,remove").out())
                .contains("alpha,client https://192.0.2.1:2379,no: alpha is the last control-plane node.")
                .contains("beta,client https://192.0.2.2:2379,yes");
        JsonNode all = new ObjectMapper().readTree(run("cluster:status -o json").out());
        assertThat(all.at("/cluster/state").asString()).isEqualTo("running");
        assertThat(all.at("/hosts/0/name").asString()).isEqualTo("gamma");
    }

    @Test
    void statusNamesTheSameLeadersAsTheHostTable() throws Exception {
        clusters.change(PAIR, LOCAL);
        pairing.rows = List.of(
                FakePairing.row(FakeClusters.ALPHA, "alpha", false, true),
                FakePairing.row(FakeClusters.BETA, "beta", true, false));

        assertThat(run("cluster:status").out()).contains("\nLeaders: beta\n");
    }

    @Test
    void rotationsAndTheftsSubmitTheirChanges() throws Exception {
        run("cluster:rotate-keys -y");
        run("cluster:remove beta --stolen -y");
        run("cluster:replace beta --by gamma --stolen -y");

        assertThat(orders())
                .containsExactly(
                        new ClusterChange.RotateKeys(),
                        new ClusterChange.Remove(FakeClusters.BETA, true),
                        new ClusterChange.Replace(FakeClusters.BETA, FakeClusters.GAMMA, true));
    }

    @Test
    void aStolenHostIsNotSaidToLeaveTheClusterBecauseItMayNotBeANode() throws Exception {
        clusters.change(PAIR, LOCAL);

        Ran result = shell.run("", "cluster:remove", "gamma", "--stolen", "-y", "--no-wait");

        assertThat(result.out() + result.error()).contains("Removing gamma as stolen.");
    }

    @Test
    void theStatusMentionsATheftAndListsItsStepsInTheWideFormat() throws Exception {
        clusters.change(PAIR, LOCAL);
        assertThat(shell.run("", "cluster:status").out()).doesNotContain("stolen");

        clusters.setStepsAfterTheft(List.of("Disconnect gamma"));

        assertThat(shell.run("", "cluster:status").out())
                .contains("cluster:status -o wide")
                .doesNotContain("Disconnect gamma");
        assertThat(shell.run("", "cluster:status", "-o", "wide").out()).contains("Disconnect gamma.");
    }

    @Test
    void upgradeRollbackAndRestartSubmitTheirChanges() throws Exception {
        clusters.change(PAIR, LOCAL);

        run("cluster:upgrade etcd.tar --workers-first -y");
        run("cluster:rollback -y");
        run("cluster:restart beta -y");
        clusters.setState(State.UPGRADE_STOPPED, NodeState.FAILED, "It ended");

        assertThat(orders())
                .containsExactly(
                        PAIR,
                        new ClusterChange.Upgrade(FakeClusters.PROVIDER, true),
                        new ClusterChange.Rollback(),
                        new ClusterChange.Restart(FakeClusters.BETA));
        Ran status = run("cluster:status --wait 60");
        assertThat(status.code()).isEqualTo(9);
        assertThat(status.out()).contains("cluster:rollback");
    }

    @Test
    void logsAndCredentialsArePrintedUnchanged() throws Exception {
        assertThat(run("cluster:logs beta -n 2").out()).isEqualTo("two\nthree\n");
        assertThat(run("cluster:logs beta --component etcd").out()).isEqualTo("output of etcd\n");
        assertThat(run("cluster:credentials").out()).isEqualTo("kind: Config\n");
        assertThat(run("cluster:credentials beta").code()).isEqualTo(4);
    }

    @Test
    void planListsAllUnmetRequirementsAndChangesNothing() throws Exception {
        String line = " demo --control-plane alpha --worker beta,gamma --provider roles-only";
        Ran good = run("cluster:create --dry-run" + line);
        clusters.missing = List.of(
                new Plan.Missing("gamma", new Reason(Refusal.HOST_NOT_SYNCED, "Only 40 % is synced.")),
                new Plan.Missing("", new Reason(Refusal.CONTROL_PLANE_EVEN, "There are 2.")));
        Ran bad = run("cluster:create --dry-run" + line + " -y");

        assertThat(good.code()).as(good.error()).isZero();
        assertThat(good.out()).isEqualTo("""
                        Change the cluster
                        alpha: Becomes control-plane
                        beta: Becomes worker
                        gamma: Becomes worker
                        Unchanged: All hosts stay linked.
                        """);
        assertThat(bad.code()).isEqualTo(5);
        assertThat(bad.out())
                .contains("Missing: gamma: The host has not synced all content yet: Only 40 % is synced.")
                .contains("Missing: The number of control-plane nodes must be odd: There are 2.");
        assertThat(clusters.requests).isEmpty();
    }

    @Test
    void createShowsThePlanAndRunsAsTheCallerOnceConfirmed() throws Exception {
        String line = "cluster:create demo --control-plane alpha --worker 192.0.2.2 --provider ";
        pairing.rows = pairing.rows.subList(0, 2);

        Ran asked = run(line + "roles-only");
        assertThat(asked.code()).isEqualTo(2);
        assertThat(asked.error()).contains("demo with 2 hosts?");
        assertThat(run(line + "roles-only --dry-run").code()).isZero();
        assertThat(clusters.requests).isEmpty();
        Ran result = run(line + "roles-only -y");

        assertThat(result.code()).as(result.error()).isZero();
        assertThat(result.out()).contains("alpha: Becomes control-plane\n").endsWith("cluster:status.\n");
        assertThat(clusters.requests).containsExactly(new Request(PAIR, LOCAL));
    }

    @Test
    void createWithoutHostsMakesASingleNodeCluster() throws Exception {
        assertThat(run("cluster:create demo --provider etcd.tar -y").code()).isZero();

        assertThat(orders())
                .containsExactly(new ClusterChange.Create(
                        "demo",
                        "programs",
                        Optional.of(FakeClusters.PROVIDER),
                        Map.of(FakeClusters.ALPHA, NodeRole.CONTROL_PLANE),
                        Map.of()));
    }

    @Test
    void theProviderMayBeOmittedIfOnlyOneUploadIsUsable() throws Exception {
        clusters.uploads = List.of();
        assertThat(run("cluster:create demo -y").error()).contains("content:add", "--provider", "roles-only");
        clusters.uploads = List.of(FakeClusters.PROVIDER, FakeContent.digest("e"));
        assertThat(run("cluster:create demo -y").code()).isEqualTo(2);
        clusters.uploads = List.of(FakeClusters.PROVIDER);

        assertThat(run("cluster:create demo -y").code()).isZero();

        assertThat(clusters.view().cluster().orElseThrow().content()).hasValue(FakeClusters.PROVIDER);
    }

    @Test
    void parametersAreSetCompletedShownAndChanged() throws Exception {
        assertThat(shell.completed("cluster:create demo --set ra")).contains("--set range=");
        assertThat(run("cluster:create demo --set range -y").error()).contains("range, verbose");

        run("cluster:create --set range=10.2.0.0/16 demo --set verbose=true -y");

        assertThat(run("cluster:status").out()).contains("range=10.2.0.0/16 verbose=true");
        assertThat(shell.completed("cluster:configure v")).contains("configure verbose=");
        assertThat(run("cluster:configure").error()).contains("verbose").doesNotContain("range");
        assertThat(run("cluster:configure verbose=true verbose=false -y").code())
                .isEqualTo(2);
        assertThat(run("cluster:configure verbose=false range= -y").code()).isZero();
        assertThat(orders()).hasSize(2).endsWith(new ClusterChange.Configure(Map.of("verbose", "false", "range", "")));
    }

    @Test
    void theProviderIsFoundByNameOrDigest() throws Exception {
        content.items = List.of(content.items.get(0), FakeContent.item("notes", 1, FakeContent.digest("e")));
        for (String provider : List.of("etcd.tar", "0d0d0d", FakeClusters.PROVIDER.value())) {
            assertThat(run("cluster:create --dry-run demo --provider " + provider)
                            .code())
                    .isZero();
        }
        assertThat(run("cluster:create --dry-run demo --provider nginx").error())
                .contains("No such content");
        Ran notes = run("cluster:create --dry-run demo --provider notes");
        assertThat(notes.code()).isEqualTo(4);
        assertThat(notes.error())
                .startsWith(Refusal.PROVIDER_UNKNOWN.title() + ": notes ")
                .contains("roles-only, etcd 3.4 (0d0d");
    }

    @Test
    void addRemoveReplaceAndDeleteNameTheirHosts() throws Exception {
        clusters.change(PAIR, LOCAL);
        clusters.requests.clear();

        for (String line : List.of(
                "cluster:add --worker gamma, -y",
                "cluster:remove beta -y",
                "cluster:replace beta --by gamma -y",
                "cluster:delete -y")) {
            Ran result = run(line);
            assertThat(result.code()).as(line + result.error()).isZero();
        }

        assertThat(orders())
                .containsExactly(
                        new ClusterChange.Add(Map.of(FakeClusters.GAMMA, NodeRole.WORKER)),
                        new ClusterChange.Remove(FakeClusters.BETA),
                        new ClusterChange.Replace(FakeClusters.BETA, FakeClusters.GAMMA),
                        new ClusterChange.Delete());
    }

    @Test
    void aRepeatedOptionAddsHostsBeforeAndAfterTheArgument() throws Exception {
        ClusterChange.Create trio = new ClusterChange.Create(
                "demo",
                "roles-only",
                Optional.empty(),
                Map.of(
                        FakeClusters.ALPHA,
                        NodeRole.CONTROL_PLANE,
                        FakeClusters.BETA,
                        NodeRole.WORKER,
                        FakeClusters.GAMMA,
                        NodeRole.WORKER),
                Map.of());
        String control = " --control-plane alpha --provider roles-only -y";

        run("cluster:create --worker beta --worker gamma demo" + control);
        run("cluster:create --worker beta demo --worker gamma" + control);
        run("cluster:create demo --worker beta --worker gamma" + control);

        assertThat(orders()).containsExactly(trio, trio, trio);
    }

    @Test
    void aMissingOrDuplicateHostIsAUsageError() throws Exception {
        assertThat(run("cluster:add -y").error()).contains("--control-plane or --worker");
        assertThat(run("cluster:add --control-plane beta --worker beta -y").error())
                .contains("beta is listed twice");
        assertThat(run("cluster:replace beta").error()).contains("--by");
        assertThat(run("cluster:remove").code()).isEqualTo(2);
        assertThat(run("cluster:remove delta -y").code()).isEqualTo(4);
        assertThat(clusters.requests).isEmpty();
    }

    @Test
    void tabCompletesHostListsNodesAndProviders() throws Exception {
        assertThat(shell.completed("cluster:create demo --control-plane alpha,b"))
                .contains("--control-plane alpha,beta");
        assertThat(shell.completed("cluster:create --dry-run demo --provider et"))
                .contains("provider etcd.tar");
        clusters.change(PAIR, LOCAL);
        assertThat(shell.completed("cluster:remove b")).contains("cluster:remove beta");
    }

    @Test
    void commandsExitWith7WhileTheModuleIsUnavailable(@TempDir Path other) throws Exception {
        shell.close();
        shell = new TestShell(other);
        shell.install(COMMANDS, pairing);

        for (String line : List.of("status", "create demo", "create demo --dry-run", "add --worker beta", "delete")) {
            assertThat(run("cluster:" + line).code()).as(line).isEqualTo(7);
        }
    }
}
