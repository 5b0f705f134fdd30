package org.bowline.driver.kubernetes.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bowline.base.process.SystemProgram;
import org.bowline.driver.kubernetes.client.Kubectl;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.bowline.driver.kubernetes.model.TestObjects;
import org.bowline.kubernetes.client.api.BowlineLabels;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class HostileKubeletApiIT {
    @RegisterExtension
    static final TestApiServer SERVER = new TestApiServer();

    private final KubernetesClient api = SERVER.client();
    private final TestCluster cluster;
    private final Node node = TestObjects.node(WORKER, "True");

    @TempDir
    Path directory;

    HostileKubeletApiIT() throws IOException {
        cluster = new TestCluster();
    }

    /** Runs kubectl as the worker's kubelet, and returns its output. */
    private static String asKubelet(String arguments) throws IOException {
        String options = " --kubeconfig=%1$s --cache-dir=%1$s.cache --as=system:node:%2$s --as-group=bowline:host:%3$s"
                .formatted(SERVER.kubeconfig(), WORKER.name(), WORKER.host());
        List<String> words = List.of((TestApiServer.program("kubectl") + " " + arguments + options).split(" "));
        return SystemProgram.query("kubectl", words, code -> true);
    }

    @Test
    void aKubeletCannotPoseAsAnotherHostOrHoldOnToItsNode() throws IOException {
        installPolicies();

        Path file = Files.writeString(
                directory.resolve("node.json"), api.getKubernetesSerialization().asJson(node));
        assertThat(asKubelet("create --validate=false -f " + file)).contains("its own host");
        node.getMetadata()
                .setLabels(Map.of(NodeSpec.REGISTRATION_LABEL, WORKER.host().value()));
        node.getSpec().setUnschedulable(true);
        Files.writeString(file, api.getKubernetesSerialization().asJson(node));
        assertThat(asKubelet("create --validate=false -f " + file)).contains("created");

        assertThat(asKubelet("uncordon " + WORKER.name())).contains("A kubelet");
        assertThat(patchStatus("'labels':{'zone':'a'}")).contains("patched");
        for (String metadata : List.of(
                "'labels':{'bowline.io/host':'" + FIRST.host() + "'}",
                "'labels':{'kubernetes.io/hostname':'" + FIRST.name() + "'}",
                "'labels':null",
                "'annotations':{'bowline.io/maintenance':'true'}",
                "'ownerReferences':[{'apiVersion':'v1','kind':'Node','name':'gone','uid':'1'}]",
                "'finalizers':['example.com/keep']")) {
            assertThat(patchStatus(metadata)).as(metadata).contains("A kubelet");
        }
    }

    private void installPolicies() throws IOException {
        Kubectl kubectl = new Kubectl(TestApiServer.program("kubectl"), SERVER.kubeconfig());
        new Addons(kubectl, bundle -> "coredns:1", () -> Set.of(22)).reconcile(cluster.spec(FIRST), ClusterState.of());
        api.services().inNamespace("kube-system").withName("kube-dns").delete(); // frees its address for the next test
        await().untilAsserted(() ->
                assertThat(asKubelet("run mirror --image=app --dry-run=server")).contains("cannot create pods"));
    }

    private String patchStatus(String metadata) throws IOException {
        return patchStatus("node/" + WORKER.name(), "{'metadata':{" + metadata + "}}");
    }

    private String patchStatus(String object, String patch) throws IOException {
        Path file = Files.writeString(directory.resolve("patch.json"), patch.replace('\'', '"'));
        return asKubelet("patch " + object + " --subresource=status --type=merge --patch-file=" + file);
    }

    @Test
    void aKubeletCannotMakeItsObjectsUnusable() throws IOException {
        installPolicies();
        api.resource(node).create();
        api.resource(new PodBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName("web")
                        .addToAnnotations("large", "x".repeat(200_000))
                        .endMetadata()
                        .withNewSpec()
                        .withNodeName(WORKER.name())
                        .addNewContainer()
                        .withName("main")
                        .withImage("web")
                        .endContainer()
                        .endSpec()
                        .build())
                .create();
        String self = "node/" + WORKER.name();

        assertThat(patchStatus("'labels':{" + repeat(1001, "'a%d':''") + "}")).contains("A kubelet");
        assertThat(patchStatus(self, "{'status':{'allocatable':{'pods':'1k'}}}"))
                .contains("A kubelet");
        assertThat(patchStatus("pod/web", "{'metadata':{'annotations':{'a':''}}}"))
                .contains("A kubelet");
        assertThat(patchStatus("pod/web", "{'metadata':{'finalizers':['a/keep']}}"))
                .contains("A kubelet");
        assertThat(patchStatus("pod/web", "{'status':{'message':'" + "x".repeat(800_000) + "'}}"))
                .contains("A kubelet");
        assertThat(patchStatus("pod/web", "{'status':{'conditions':[{'type':'Ready','status':'True'}]}}"))
                .contains("patched");
        assertThat(patchStatus("pod/web", "{'status':{'message':'\\'time\\':\\'56789-03-01T00:00:00Z'}}"))
                .contains("patched");
        for (String object : List.of(self, "pod/web")) {
            for (String time : List.of("9999-12-31T23:59:59-23:00", "0000-01-01T00:00:00+23:00")) {
                assertThat(patchStatus(
                                object,
                                "{'status':{'conditions':[{'type':'Odd','status':'True','lastTransitionTime':'" + time
                                        + "'}]}}"))
                        .contains("A kubelet cannot report a time");
            }
        }
        assertThat(patchStatus(self, "{'status':{'allocatable':{'pods':'110','" + "x".repeat(51_000) + "':'1'}}}"))
                .contains("patched");

        assertThat(api.nodes().list().getItems()).hasSize(1);
        assertThat(SERVER.state().nodes().all().get(0).getStatus().getAllocatable())
                .containsOnlyKeys("pods");
    }

    private static String repeat(int times, String template) {
        return IntStream.range(0, times).mapToObj(template::formatted).collect(Collectors.joining(","));
    }

    @Test
    void theLabelThatAttractsVolumesIsNotTakenFromTheKubelet() throws IOException {
        node.getMetadata()
                .setLabels(Map.of(NodeSpec.REGISTRATION_LABEL, FIRST.host().value()));

        NodeObjects.reconcile(
                cluster.spec(FIRST), ClusterState.of(api.resource(node).create()), api);

        assertThat(api.resource(node).require().getMetadata().getLabels())
                .containsEntry(BowlineLabels.HOST, WORKER.host().value());
    }

    @Test
    void aFinalizerDoesNotKeepTheNodeOfARemovedHost() throws IOException {
        node.addFinalizer("example.com/keep");
        api.resource(node).create();
        api.resource(node).delete();
        cluster.nodes.retainAll(List.of(FIRST));

        NodeObjects.reconcile(
                cluster.spec(FIRST), ClusterState.of(api.resource(node).require()), api);

        assertThat(api.resource(node).get()).isNull();
    }
}
