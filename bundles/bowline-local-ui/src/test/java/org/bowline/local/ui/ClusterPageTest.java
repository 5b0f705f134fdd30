package org.bowline.local.ui;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.bowline.api.cluster.ClusterParameter;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

class ClusterPageTest extends PageTest {
    private static final JsonNode PARAMETERS = new ObjectMapper()
            .valueToTree(List.of(
                    new ClusterParameter("virtual-ip", "Virtual IP", "", false, "", true),
                    new ClusterParameter("range", "Range", "", false, "10.1.0.0/16", false),
                    new ClusterParameter("verbose", "Verbose log", "", true, "false", true)));

    private void open(String state) throws Exception {
        agent.state.set(state);
        browser.open("/cluster");
    }

    @Test
    void showsAnEmptyStateWithoutACluster() throws Exception {
        browser.open("/");

        browser.press("Cluster");

        browser.see("No cluster yet", "One host is enough");
        assertThat(browser.disabled("Create cluster")).isFalse();
    }

    @Test
    void aDisabledCreateButtonShowsTheReason() throws Exception {
        open("cluster-closed");

        assertThat(browser.disabled("Create cluster")).isTrue();
        assertThat(browser.why("Create cluster")).contains("edge-1 leads this group.");
    }

    @Test
    void aClusterIsCreatedInOneDialog() throws Exception {
        open("cluster-none");

        browser.press("Create cluster");
        browser.see("Line 7: no program is called broker.", "upload a Kubernetes bundle first");
        browser.mark("etcd 3.5");
        browser.type("Name", "plant");
        browser.see("The host that creates the cluster must be a control-plane node.");
        browser.see("edge-5 has 62 % of it. Wait until it is Synced.");
        browser.see("3 control-plane nodes. The cluster can tolerate the loss of 1");
        browser.pick("Role of edge-3", "Worker");
        browser.see("must be odd: choose 1 or 3.");
        assertThat(browser.why("Create")).contains("choose 1 or 3.");
        browser.pick("Role of edge-3", "Control plane");
        browser.see("Show the plan");
        browser.press("Create");

        browser.see("Forming", "etcd is waiting for edge-1.", "1 of 3 nodes running");
        assertThat(agent.state.get("ordered").path("name").asString()).isEqualTo("plant");
        assertThat(agent.state.get("ordered").path("driver").asString()).isEqualTo("programs");
        assertThat(agent.state.get("ordered").path("nodes")).hasSize(4);
    }

    @Test
    void unmetRequirementsAreListedTogetherAndBlockCreation() throws Exception {
        agent.state.set("cluster-none");
        open("cluster-plan-refused");

        browser.press("Create cluster");
        assertThat(browser.why("Create")).isEqualTo("Select what the cluster runs.");
        browser.mark("Roles only, no programs");

        browser.see("Unmet requirements", "etcd.tar: 40 %.", "Plant 1 contains a space.");
        assertThat(browser.disabled("Create")).isTrue();
        assertThat(browser.why("Create")).contains("Wait until it is Synced.");
    }

    @Test
    void anOperatorCannotSelectAProviderThatRunsPrograms() throws Exception {
        open("cluster-operator");

        browser.press("Create cluster");

        browser.see("This provider runs programs on the hosts. Ask a deployer or an admin.");
        browser.mark("Roles only, no programs");
        browser.see("1 control-plane node.");
        browser.seeEnabled("Create");
    }

    @Test
    void aRunningClusterShowsItsNodesAndLeaders() throws Exception {
        open("cluster");

        browser.see("plant runs etcd 3.5 on 3 control-plane nodes and 1 worker.");
        browser.see("Every control-plane node is a leader", "on any of them");
        browser.seeRows(
                "Nodes",
                rows -> rows.anySatisfy(row -> assertThat(row)
                                .startsWith("edge-1 this host 192.0.2.10 | Control plane")
                                .contains("Running | client https://192.0.2.10:2379"))
                        .anySatisfy(row -> assertThat(row)
                                .startsWith("edge-4-warehouse 192.0.2.13 | Worker | Unreachable")
                                .contains("No response", "Check that the host is running")));
    }

    @Test
    void aNodeIsRemovedWithAWarningAndTheHostStaysLinked() throws Exception {
        open("cluster");

        browser.press("Actions for edge-3");
        browser.press("Remove");
        browser.see("Remove edge-3 from the cluster?", "will return to Ready. It stays linked");
        browser.see("Two control-plane nodes cannot tolerate a failure until another is added");
        browser.press("Confirm");

        browser.see("Scaling", "Leaving", "Add a control-plane node, or remove one.");
    }

    @Test
    void theLastControlPlaneNodeCannotBeRemovedAndTheMenuSaysWhy() throws Exception {
        open("cluster-alone");

        browser.press("Actions for edge-1");

        assertThat(browser.disabled("Remove")).isTrue();
        assertThat(browser.why("Remove")).contains("edge-1 is the only voter.");
        assertThat(browser.why("Replace")).contains("No other linked host is Ready and Synced.");
    }

    @Test
    void aFreeHostCanReplaceANode() throws Exception {
        open("cluster-free");

        browser.press("Actions for edge-4-warehouse");
        browser.press("Replace");
        assertThat(browser.why("Confirm")).contains("replacement host");
        browser.pick("Replace with", "edge-5");
        browser.see("Becomes worker");
        browser.press("Confirm");

        browser.see("Scaling");
        assertThat(agent.state.get("ordered").path("by").asString()).startsWith("mfrggzdf");
    }

    @Test
    void aNodeCanBeReplacedAsStolen() throws Exception {
        open("cluster-free");
        browser.press("Actions for edge-4-warehouse");
        browser.press("Replace");

        browser.mark("The host was stolen");

        browser.see("edge-4-warehouse will be unlinked");
    }

    @Test
    void nodesAreAddedOnceAHostHasARole() throws Exception {
        open("cluster-free");

        browser.press("Add nodes");
        assertThat(browser.why("Confirm")).contains("Select a role");
        browser.pick("Role of edge-5", "Worker");
        browser.see("Becomes worker");
        browser.press("Confirm");

        browser.see("Scaling");
        assertThat(agent.state.get("ordered").at("/nodes/0/role").asString()).isEqualTo("worker");
    }

    @Test
    void deleteIsNotProminentAndExplainsWhatIsKept() throws Exception {
        open("cluster");
        assertThat(browser.button("Delete").getAttribute("class")).contains("plain");

        browser.press("Delete");
        browser.see("Delete the cluster plant?", "All hosts will return to Ready");
        browser.see("keep their content. This host, edge-1, will be the only leader.");
        browser.see("Leaves the cluster when it reconnects");
        browser.press("Confirm");
        browser.see("The cluster is being deleted");
        agent.state.set("cluster-deleted");

        browser.see("No cluster yet");
        browser.press("Linked Edge Hosts");
        browser.seeRows(
                "Hosts",
                rows -> rows.anySatisfy(row -> assertThat(row).contains("edge-4", "In-Use (deleting)"))
                        .anySatisfy(row -> assertThat(row).contains("edge-3", "Follower | Ready")));
    }

    @Test
    void aWorkerDisablesChangesAndListsTheLeaders() throws Exception {
        open("cluster-worker");

        browser.see("This host is not a leader.", "edge-1, edge-3");
        for (String button : new String[] {"Add nodes", "Delete"}) {
            assertThat(browser.why(button)).contains("Use edge-1, edge-2 or edge-3.");
        }
        assertThat(browser.text()).contains("edge-2\nWorker");
    }

    @Test
    void aViewerCannotChangeTheCluster() throws Exception {
        open("cluster-viewer");

        assertThat(browser.why("Delete")).contains("admin");
        assertThat(browser.why("Add nodes")).contains("deployer");
    }

    @Test
    void aDeployerAddsNodesButCannotDeleteAClusterWithSeveralLeaders() throws Exception {
        agent.state.set("cluster");
        signInAs("deployer");
        browser.open("/cluster");

        assertThat(browser.why("Delete")).contains("admin");
        assertThat(browser.disabled("Add nodes")).isFalse();
    }

    @Test
    void theChecklistCreatesAKubernetesClusterWithoutAnyInput() throws Exception {
        agent.state.set("cluster-none");
        browser.open("/").see("1 of 5 steps are done", "Upload a Kubernetes bundle");
        assertThat(browser.has("Create cluster")).isFalse();

        edit("/providers/1", provider -> provider.put("driver", "kubernetes"));
        browser.see("2 of 5 steps are done");
        browser.press("Create cluster");
        browser.seeEnabled("Create");
        browser.press("Create");

        browser.seeNo("More options");
        assertThat(agent.state.get("ordered").findValuesAsString("role"))
                .as("the host that is still syncing is included, and the unreachable one is not")
                .containsExactly("control-plane", "control-plane", "control-plane", "worker");
    }

    @Test
    void theChecklistFollowsTheClusterAndEndsWithTheBackups() throws Exception {
        agent.state.set("cluster-forming");
        edit("/cluster", cluster -> cluster.put("driver", "kubernetes"));
        reportAreas("none", "none");
        browser.open("/").see("2 of 5 steps are done", "1 of 3 nodes are running");
        assertThat(browser.has("Set up backups")).isFalse();

        edit("/cluster", cluster -> cluster.put("state", "running"));
        browser.see("3 of 5 steps are done");
        assertThat(browser.has("Set up backups")).isTrue();

        reportAreas("busy", "none");
        browser.open("/").see("3 of 5 steps are done", "An application is starting or changing");

        reportAreas("ok", "ok");
        browser.open("/").see("Topology", "A label");
        assertThat(browser.text()).doesNotContain("Set up your site");
    }

    private void reportAreas(String applications, String backups) {
        ObjectNode status = agent.state.get("site-status").deepCopy().asObject();
        ArrayNode areas = status.putArray("areas");
        Map.of("applications", applications, "backups", backups)
                .forEach((area, state) -> areas.addObject()
                        .put("area", area)
                        .put("state", state)
                        .put("figure", "1")
                        .put("label", "A label")
                        .put("detail", ""));
        agent.state.put("site-status", status);
    }

    /** Changes one object in the current view of the cluster. */
    private void edit(String pointer, Consumer<ObjectNode> change) {
        JsonNode view = agent.state.get("cluster").deepCopy();
        change.accept((ObjectNode) view.at(pointer));
        agent.state.put("cluster", view);
    }

    @Test
    void theStepsAfterATheftStayHiddenUntilTheNextTheft() throws Exception {
        agent.state.set("cluster");
        edit("/cluster", cluster -> cluster.putArray("afterTheft").add("Disconnect edge-8"));
        browser.open("/cluster");

        browser.press("Hide in this browser");
        browser.open("/cluster");
        browser.see("Add nodes");
        assertThat(browser.has("Hide in this browser")).isFalse();

        edit("/cluster", cluster -> cluster.putArray("afterTheft").add("Disconnect edge-8, edge-9"));
        browser.open("/cluster");
        browser.see("After the theft", "edge-9");
    }

    @Test
    void theDialogPreselectsKubernetesAndSendsItsParameters() throws Exception {
        agent.state.set("cluster-none");
        edit("/providers/1", provider -> provider.put("driver", "kubernetes").set("parameters", PARAMETERS));
        browser.open("/cluster");

        browser.press("Create cluster");
        browser.type("Virtual IP", "192.0.2.99");
        browser.mark("Verbose log");
        browser.see("Show the plan");
        browser.press("Create");

        browser.see("Forming");
        assertThat(agent.state.get("ordered").path("driver").asString()).isEqualTo("kubernetes");
        assertThat(agent.state.get("ordered").path("parameters"))
                .hasToString("{\"virtual-ip\":\"192.0.2.99\",\"range\":\"10.1.0.0/16\",\"verbose\":\"true\"}");
    }

    @Test
    void settingsAreShownAndOnlyEditedValuesAreSent() throws Exception {
        agent.state.set("cluster");
        edit("/cluster", cluster -> {
            cluster.put("hasCredentials", false).set("parameterDefinitions", PARAMETERS);
            cluster.putObject("parameters")
                    .put("virtual-ip", "")
                    .put("range", "10.2.0.0/16")
                    .put("verbose", "true");
        });
        browser.open("/cluster");
        browser.see("10.2.0.0/16", "Degraded", "edge-4-warehouse is unreachable.");
        browser.press("Actions for edge-3");
        browser.button("Logs");
        assertThat(browser.has("Credentials")).isFalse();

        browser.press("Change settings");
        browser.type("Virtual IP", "192.0.2.99");
        browser.see("Planned changes");
        browser.press("Confirm");

        browser.see("Scaling");
        assertThat(agent.state.get("ordered").path("parameters")).hasToString("{\"virtual-ip\":\"192.0.2.99\"}");
    }

    @Test
    void thePageRecoversAfterItsModuleIsReplaced() throws Exception {
        open("cluster-away");
        browser.see("This part of the agent is being updated");

        agent.state.set("cluster");

        browser.see("plant runs etcd 3.5");
    }
}
