package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.testkit.FakeClusters.ALPHA;
import static org.bowline.testkit.FakeClusters.BETA;
import static org.bowline.testkit.FakeClusters.GAMMA;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operations;
import org.bowline.spi.rest.Role;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the ways in which a user might gain the privileges of a higher role. The attacker controls the host "beta". */
class PrivilegeEscalationTest {
    private static final String BETA_NODE = "/cluster/nodes/" + BETA;
    private static final String BY_GAMMA = "{\"by\":\"" + GAMMA + "\"}";

    @AutoClose
    TestApi api;

    @BeforeEach
    void start(@TempDir Path data) throws Exception {
        api = new TestApi(data);
    }

    @Test
    void anOperatorAdmitsAMachineButCannotMakeItALeader() throws Exception {
        String create = "{\"name\":\"demo\",\"driver\":\"roles-only\",\"nodes\":[%s,%s,%s]}";
        String alpha = node(ALPHA, "control-plane");

        assertNeeds("operator", "POST", "/leader", "");
        assertNeeds(
                "admin",
                "POST",
                "/cluster",
                create.formatted(alpha, node(BETA, "control-plane"), node(GAMMA, "control-plane")));
        assertNeeds(
                "operator", "POST", "/cluster", create.formatted(alpha, node(BETA, "worker"), node(GAMMA, "worker")));
        assertNeeds("admin", "POST", "/cluster/nodes", nodes(BETA, "control-plane"));
        assertNeeds("admin", "POST", "/cluster/nodes/" + ALPHA + "/replace", BY_GAMMA);
        assertNeeds("admin", "POST", "/leader/yield", "");
    }

    @Test
    void anOperatorUnlinksAHostButCannotLinkItIntoAnotherGroup() throws Exception {
        assertNeeds("operator", "DELETE", "/link", "");
        assertNeeds("admin", "POST", "/link", "{\"token\":\"pasted\"}");
    }

    @Test
    void onlyAnAdminPicksTheLeaderByTakingOverOrByShrinkingTheControlPlane() throws Exception {
        create("roles-only", NodeRole.CONTROL_PLANE);

        assertNeeds("admin", "POST", "/leader/takeover", "");
        assertNeeds("admin", "DELETE", BETA_NODE, "");
        assertNeeds("admin", "DELETE", "/cluster", "");
    }

    @Test
    void onlyADeployerDistributesProgramsOrErasesTheirData() throws Exception {
        create("programs", NodeRole.WORKER);

        assertNeeds("operator", "POST", BETA_NODE + "/restart", "");
        assertNeeds("deployer", "POST", "/cluster/nodes", nodes(GAMMA, "worker"));
        assertNeeds("deployer", "POST", BETA_NODE + "/replace", BY_GAMMA);
        assertNeeds("deployer", "DELETE", BETA_NODE, "");
        assertNeeds("deployer", "DELETE", "/cluster", "");
    }

    @Test
    void cancellingClusterCreationRequiresTheRoleForDeletingTheCluster() throws Exception {
        create("programs", NodeRole.CONTROL_PLANE);
        api.operations.setStatus("c1", Operation.Status.IN_PROGRESS, "");
        Class<?>[] both = {Clusters.class, Operations.class}; // the cluster module implements both
        api.work.providers = List.of((Operations) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                both,
                (self, method, args) -> method.invoke(
                        method.getDeclaringClass() == Clusters.class ? api.clusters : api.operations, args)));

        assertNeeds("admin", "DELETE", "/operations/c1", "");
    }

    /** Before adding a new write route to this list, check it against docs/users.md. */
    @Test
    void rolesBelowDeployerCanRequestOnlyTheseChanges() {
        Stream<String> changes = api.table.routes().stream()
                .filter(route -> !route.method().equals("GET") && Role.OPERATOR.covers(route.role()))
                .filter(route -> !route.path().matches("/(uploads|content|sync|session|setup)(/.*)?"))
                .map(route -> route.method() + " " + route.path());

        assertThat(changes)
                .containsExactlyInAnyOrder(
                        "POST /leader",
                        "DELETE /leader",
                        "DELETE /link",
                        "PATCH /hosts/{id}",
                        "DELETE /hosts/{id}",
                        "POST /hosts/{id}/check",
                        "POST /shell", // each command checks its own role; see RemoteRolesTest in bowline-shell
                        "POST /cluster",
                        "DELETE /cluster",
                        "POST /cluster/nodes",
                        "DELETE /cluster/nodes/{id}",
                        "POST /cluster/nodes/{id}/replace",
                        "POST /cluster/nodes/{id}/restart");
    }

    private void create(String driver, NodeRole beta) throws Exception {
        Map<HostId, NodeRole> nodes = Map.of(ALPHA, NodeRole.CONTROL_PLANE, BETA, beta);
        api.clusters.change(new ClusterChange.Create("demo", driver, Optional.empty(), nodes, Map.of()), Actor.SYSTEM);
    }

    /**
     * Asserts that requests with lower roles are refused, even in a dry run, and have no effect. Then sends the request
     * with the minimum required role.
     */
    private void assertNeeds(String minimumRole, String method, String path, String body) throws Exception {
        List<String> roles = List.of(TestApi.ROLES);
        int orders = api.clusters.requests.size();
        for (String role : roles.subList(0, roles.indexOf(minimumRole))) {
            assertThat(api.send(role, method, path, body).statusCode())
                    .as("%s %s as %s", method, path, role)
                    .isEqualTo(403);
            assertThat(api.send(role, method, path + "?dryRun=true", body).statusCode())
                    .isIn(400, 403);
        }
        assertThat(api.clusters.requests).hasSize(orders);
        assertThat(api.send(minimumRole, method, path, body).statusCode())
                .as("%s %s as %s", method, path, minimumRole)
                .isNotIn(400, 401, 403);
    }

    private static String node(HostId host, String role) {
        return "{\"host\":\"%s\",\"role\":\"%s\"}".formatted(host, role);
    }

    private static String nodes(HostId host, String role) {
        return "{\"nodes\":[" + node(host, role) + "]}";
    }
}
