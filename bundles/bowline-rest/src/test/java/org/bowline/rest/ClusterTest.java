package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterView.NodeState;
import org.bowline.api.cluster.ClusterView.State;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.plan.Plan;
import org.bowline.rest.WatchedSource.Topic;
import org.bowline.spi.rest.EventTopic.Audience;
import org.bowline.spi.rest.Role;
import org.bowline.testkit.AwaitDefaults;
import org.bowline.testkit.FakeClusters;
import org.bowline.testkit.FakeClusters.Request;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterTest {
    private static final Actor ANN = new Actor("ann", "shell");
    private static final Actor OPERATOR = new Actor("operator-token", "rest");
    private static final String NODES =
            "\"nodes\":[{\"host\":\"%s\",\"role\":\"control-plane\"},{\"host\":\"%s\",\"role\":\"worker\"}]"
                    .formatted(FakeClusters.ALPHA, FakeClusters.BETA);
    private static final String BARE = "{\"name\":\"demo\",\"driver\":\"roles-only\"," + NODES + "}";
    private static final String PROGRAMS =
            "{\"name\":\"demo\",\"driver\":\"programs\",\"content\":\"%s\",%s}".formatted(FakeClusters.PROVIDER, NODES);
    private static final ClusterChange.Create CREATE = new ClusterChange.Create(
            "demo",
            "roles-only",
            Optional.empty(),
            Map.of(FakeClusters.ALPHA, NodeRole.CONTROL_PLANE, FakeClusters.BETA, NodeRole.WORKER),
            Map.of());

    @TempDir
    Path data;

    TestApi api;

    @BeforeEach
    void start() throws Exception {
        api = new TestApi(data);
    }

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    @Test
    void showsEligibleHostsAndProviders() throws Exception {
        var view = TestApi.json(api.get("viewer", "/cluster"));

        assertThat(view.path("cluster").isNull()).isTrue();
        assertThat(view.path("cannotCreate").isNull()).isTrue();
        assertThat(view.at("/cannotDelete/code").asString()).isEqualTo("no-cluster");
        assertThat(view.at("/hosts/0/self").asBoolean()).isTrue();
        assertThat(view.at("/hosts/2/unfit/code").asString()).isEqualTo("host-not-synced");
        assertThat(view.at("/providers/1/title").asString()).isEqualTo("etcd 3.4");
    }

    @Test
    void creatingAClusterReturnsTheLocationOfTheOperation() throws Exception {
        var started = api.send("operator", "POST", "/cluster", BARE);

        assertThat(started.statusCode()).isEqualTo(202);
        assertThat(started.headers().firstValue("Location"))
                .hasValue("/api/v1/operations/"
                        + TestApi.json(started).at("/cluster/id").asString());
        assertThat(api.clusters.requests).containsExactly(new Request(CREATE, OPERATOR));
        var view = api.get("viewer", "/cluster");
        assertThat(view.body()).isEqualTo(started.body());
        assertThat(TestApi.json(view).at("/cluster/state").asString()).isEqualTo("forming");
        assertThat(TestApi.json(view).at("/cluster/nodes/1/role").asString()).isEqualTo("worker");
    }

    @Test
    void aClusterThatRunsProgramsRequiresADeployerEvenForADryRun() throws Exception {
        assertThat(refused("operator", "POST", "/cluster", PROGRAMS)).isEqualTo("forbidden");
        assertThat(refused("operator", "POST", "/cluster?dryRun=true", PROGRAMS))
                .isEqualTo("forbidden");
        assertThat(api.clusters.requests).isEmpty();

        var started = api.send("deployer", "POST", "/cluster", PROGRAMS);

        assertThat(started.statusCode()).isEqualTo(202);
        assertThat(TestApi.json(started).at("/cluster/content").asString()).isEqualTo(FakeClusters.PROVIDER.value());
    }

    @Test
    void onlyAnAdminRotatesTheKeysOrReportsATheft() throws Exception {
        String replace = "/cluster/nodes/" + FakeClusters.BETA + "/replace?stolen=true";
        String by = "{\"by\":\"%s\"}".formatted(FakeClusters.GAMMA);
        assertThat(refused("deployer", "POST", "/cluster/rotate-keys", "{}")).isEqualTo("forbidden");
        assertThat(refused("deployer", "POST", replace, by)).isEqualTo("forbidden");

        api.send("admin", "POST", "/cluster/rotate-keys", "{}");
        api.send("admin", "POST", replace, by);

        assertThat(api.clusters.requests)
                .extracting(Request::change)
                .containsExactly(
                        new ClusterChange.RotateKeys(),
                        new ClusterChange.Replace(FakeClusters.BETA, FakeClusters.GAMMA, true));
    }

    @Test
    void aDeployerUpgradesAndAnOperatorRestarts() throws Exception {
        api.clusters.change(CREATE, ANN);
        String version = "{\"content\":\"%s\",\"workersFirst\":true}".formatted(FakeClusters.PROVIDER);
        assertThat(refused("operator", "POST", "/cluster/upgrade", version)).isEqualTo("forbidden");
        assertThat(refused("deployer", "POST", "/cluster/upgrade", "{}")).isEqualTo("request-invalid");

        api.send("deployer", "POST", "/cluster/upgrade", version);
        api.send("deployer", "POST", "/cluster/rollback", "{}");
        api.send("operator", "POST", "/cluster/nodes/" + FakeClusters.BETA + "/restart", "{}");

        assertThat(api.clusters.requests)
                .extracting(Request::change)
                .containsExactly(
                        CREATE,
                        new ClusterChange.Upgrade(FakeClusters.PROVIDER, true),
                        new ClusterChange.Rollback(),
                        new ClusterChange.Restart(FakeClusters.BETA));
    }

    @Test
    void parametersAreSetOnCreationAndChangedByADeployer() throws Exception {
        String create = PROGRAMS.replace("\"name\"", "\"parameters\":{\"range\":\"10.2.0.0/16\"},\"name\"");
        var view = TestApi.json(api.send("deployer", "POST", "/cluster", create));
        assertThat(view.at("/cluster/parameters/range").asString()).isEqualTo("10.2.0.0/16");
        assertThat(view.at("/providers/1/parameters/1/flag").asBoolean()).isTrue();
        String change = "{\"parameters\":{\"verbose\":\"true\"}}";
        assertThat(refused("operator", "PATCH", "/cluster", change)).isEqualTo("forbidden");
        assertThat(refused("deployer", "PATCH", "/cluster", "{}")).isEqualTo("request-invalid");
        assertThat(refused("deployer", "PATCH", "/cluster", "{\"parameters\":{\"verbose\":null}}"))
                .isEqualTo("request-invalid");

        assertThat(api.send("deployer", "PATCH", "/cluster", change).statusCode())
                .isEqualTo(202);

        assertThat(api.clusters.requests)
                .map(Request::change)
                .hasSize(2)
                .endsWith(new ClusterChange.Configure(Map.of("verbose", "true")));
    }

    @Test
    void anAdvancedParameterRequiresAnAdmin() throws Exception {
        String create = PROGRAMS.replace("\"name\"", "\"parameters\":{\"flags\":\"%s\"},\"name\"");
        assertThat(refused("deployer", "POST", "/cluster", create.formatted("--v")))
                .isEqualTo("forbidden");
        assertThat(api.send("deployer", "POST", "/cluster", create.formatted(""))
                        .statusCode())
                .isLessThan(300);
        String change = "{\"parameters\":{\"flags\":\"--v\"}}";

        assertThat(refused("deployer", "PATCH", "/cluster", change)).isEqualTo("forbidden");
        assertThat(api.send("admin", "PATCH", "/cluster", change).statusCode()).isEqualTo(202);
    }

    @Test
    void logsUseACursorAndCredentialsRequireADeployer() throws Exception {
        String node = "/cluster/nodes/" + FakeClusters.ALPHA;
        var first = TestApi.json(api.get("operator", node + "/logs?lines=2"));
        api.clusters.log.add("four");

        var next = TestApi.json(
                api.get("operator", node + "/logs?after=" + first.path("cursor").asString()));

        assertThat(first.path("lines")).hasToString("[\"two\",\"three\"]");
        assertThat(next.path("lines")).hasToString("[\"four\"]");
        assertThat(api.get("operator", node + "/logs?component=etcd").body()).contains("output of etcd");
        assertThat(api.get("operator", node + "/logs?lines=1001").statusCode()).isEqualTo(400);
        assertThat(api.get("operator", node + "/credentials").statusCode()).isEqualTo(403);
        assertThat(api.get("deployer", node + "/credentials").body()).contains("kind: Config");
    }

    private String refused(String role, String method, String path, String body) throws Exception {
        return TestApi.problem(api.send(role, method, path, body));
    }

    @Test
    void everyChangeSupportsADryRun() throws Exception {
        api.clusters.missing =
                List.of(new Plan.Missing("beta", new Reason(Refusal.HOST_NOT_SYNCED, "beta is 40 % synced")));
        String by = "{\"by\":\"" + FakeClusters.GAMMA + "\"}";
        String beta = "/cluster/nodes/" + FakeClusters.BETA;

        for (String[] request : new String[][] {
            {"POST", "/cluster", BARE},
            {"DELETE", "/cluster", ""},
            {"POST", "/cluster/nodes", "{" + NODES + "}"},
            {"DELETE", beta, ""},
            {"POST", beta + "/replace", by}
        }) {
            var plan = api.send("admin", request[0], request[1] + "?dryRun=true", request[2]);

            assertThat(plan.statusCode()).as(request[1]).isEqualTo(200);
            assertThat(TestApi.json(plan).at("/missing/0/host").asString()).isEqualTo("beta");
            assertThat(TestApi.json(plan).at("/refused/code").asString()).isEqualTo("host-not-synced");
            assertThat(refused("admin", request[0], request[1], request[2])).isEqualTo("host-not-synced");
        }
        assertThat(api.clusters.requests).isEmpty();
    }

    @Test
    void addsRemovesAndReplacesNodesAndDeletesTheCluster() throws Exception {
        api.clusters.change(CREATE, ANN);
        api.clusters.requests.clear();
        String beta = "/cluster/nodes/" + FakeClusters.BETA;
        String gamma = "{\"nodes\":[{\"host\":\"" + FakeClusters.GAMMA + "\",\"role\":\"worker\"}]}";

        api.send("operator", "POST", "/cluster/nodes", gamma);
        api.send("operator", "DELETE", beta, "");
        api.send("operator", "POST", beta + "/replace", "{\"by\":\"" + FakeClusters.GAMMA + "\"}");
        var last = api.send("operator", "DELETE", "/cluster", "");

        assertThat(last.statusCode()).isEqualTo(202);
        assertThat(TestApi.json(last).at("/cluster/state").asString()).isEqualTo("deleting");
        assertThat(api.clusters.requests)
                .extracting(Request::change)
                .containsExactly(
                        new ClusterChange.Add(Map.of(FakeClusters.GAMMA, NodeRole.WORKER)),
                        new ClusterChange.Remove(FakeClusters.BETA),
                        new ClusterChange.Replace(FakeClusters.BETA, FakeClusters.GAMMA),
                        new ClusterChange.Delete());
    }

    @Test
    void refusesAnInvalidRequestWithTheReason() throws Exception {
        String twice = "{\"host\":\"" + FakeClusters.BETA + "\",\"role\":\"worker\"}";
        var named = api.send("admin", "POST", "/cluster/nodes", nodes(twice + "," + twice));
        assertThat(TestApi.problem(named)).isEqualTo("request-invalid");
        assertThat(TestApi.json(named).path("detail").asString()).contains(FakeClusters.BETA.value(), "twice");

        String chief = "{\"host\":\"" + FakeClusters.BETA + "\",\"role\":\"chief\"}";
        for (String nodes : List.of("", "null", "{}", chief)) {
            assertThat(refused("admin", "POST", "/cluster/nodes", nodes(nodes)))
                    .as(nodes)
                    .isEqualTo("request-invalid");
        }
        assertThat(refused("admin", "POST", "/cluster", "{" + NODES + "}")).isEqualTo("request-invalid");
        assertThat(refused("admin", "POST", "/cluster", PROGRAMS.replace("sha256:", "")))
                .isEqualTo("content-digest-invalid");
        assertThat(refused("admin", "DELETE", "/cluster/nodes/beta", "")).isEqualTo("host-unknown");
        String replace = "/cluster/nodes/" + FakeClusters.BETA + "/replace";
        assertThat(refused("admin", "POST", replace, "{}")).isEqualTo("request-invalid");
        assertThat(refused("admin", "POST", replace, "{\"by\":\"gamma\"}")).isEqualTo("host-unknown");
        assertThat(api.clusters.requests).isEmpty();
    }

    private static String nodes(String nodes) {
        return "{\"nodes\":[" + nodes + "]}";
    }

    @Test
    void waitsUntilTheClusterIsStable() throws Exception {
        assertThat(TestApi.json(api.get("viewer", "/cluster?wait=30s"))
                        .path("cluster")
                        .isNull())
                .isTrue();
        api.clusters.change(CREATE, ANN);
        CompletableFuture<HttpResponse<String>> response =
                CompletableFuture.supplyAsync(() -> show("/cluster?wait=30s"));
        await().until(() -> !api.clusters.watchers.isEmpty());

        api.clusters.setState(State.FORMING, NodeState.JOINING, "");
        api.clusters.setState(State.RUNNING, NodeState.RUNNING, "");

        var formed = TestApi.json(response.get(AwaitDefaults.LIMIT.toSeconds(), TimeUnit.SECONDS));
        assertThat(formed.at("/cluster/state").asString()).isEqualTo("running");
        assertThat(api.clusters.watchers).isEmpty();
    }

    private HttpResponse<String> show(String path) {
        try {
            return api.get("viewer", path);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void onlyAChangedClusterCausesAnEvent() throws Exception {
        api.clusters.change(CREATE, ANN);
        api.clusters.setState(State.FORMING, NodeState.JOINING, "");
        Topic before = topic();

        api.clusters.setState(State.FORMING, NodeState.JOINING, "");
        Topic again = topic();
        api.clusters.setState(State.FORMING, NodeState.FAILED, "Port 2379 is taken");
        Topic failed = topic();

        assertThat(again.fingerprint()).isEqualTo(before.fingerprint());
        assertThat(failed.fingerprint()).isNotEqualTo(before.fingerprint());
        assertThat(failed.topic().view().apply(new Audience(Role.VIEWER, "", false)))
                .asString()
                .contains("Port 2379 is taken");
    }

    private Topic topic() {
        return WatchedSource.read(api.service(ClusterRoutes.class)).get(0);
    }
}
