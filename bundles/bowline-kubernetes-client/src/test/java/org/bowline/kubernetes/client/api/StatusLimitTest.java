package org.bowline.kubernetes.client.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StatusLimitTest {
    private final CacheBudget budget = new CacheBudget(new KubernetesSerialization());
    private final CacheSerialization serialization = new CacheSerialization(Clients.newMapper(), budget);

    private static String repeat(int times, String template) {
        return IntStream.range(0, times).mapToObj(template::formatted).collect(Collectors.joining(","));
    }

    private <T> T parse(String json, Class<T> type) {
        return serialization.unmarshal(json.replace('\'', '"'), type);
    }

    private static String pod(int containers, String status) {
        return "{'metadata':{'name':'web'},'spec':{'containers':[%s]},'status':{%s,'phase':'Running'}}"
                .formatted(repeat(containers, "{'name':'c%d'}"), status);
    }

    @Test
    void aForgedStatusUsesLittleMemoryAndDoesNotAffectTheNextPod() {
        for (String forged : List.of(
                "'conditions':[" + repeat(30_000, "{'type':'t%d'}") + "]",
                "'conditions':[" + repeat(100, "{'message':'" + "{".repeat(5000) + "'}") + "]",
                "'message':'" + "{".repeat(500_000) + "'",
                "'containerStatuses':[{'allocatedResources':{'" + "x".repeat(60_000) + "':'1'}}]")) {
            String honest = pod(1, "'conditions':[{'type':'Ready'}]");

            List<Pod> pods = parse("{'items':[" + pod(1, forged) + "," + honest + "]}", PodList.class)
                    .getItems();

            assertThat(budget.sizeOf(pods.get(0))).isLessThan(30_000);
            assertThat(pods.get(0).getStatus().getPhase()).isEqualTo("Running");
            assertThat(pods.get(1).getStatus().getConditions()).hasSize(1);
        }
    }

    @Test
    void aNodeWithEndlessResourcesAndNestingIsStillCached() {
        String nested = "{'f:a':".repeat(5000) + "{}" + "}".repeat(5000);
        Node node = parse(
                "{'metadata':{'managedFields':[{'fieldsV1':%s}]},'status':{'capacity':{%s}}}"
                        .formatted(nested, repeat(60_000, "'a/r%d':'1'")),
                Node.class);

        assertThat(budget.sizeOf(node)).isLessThan(100_000);
        assertThat(budget.overflow()).isEmpty();
        String live = "{\"managedFields\":[{\"fieldsV1\":" + nested.replace('\'', '"') + "}]}";
        assertThat(new KubernetesSerialization(Clients.newMapper(), false)
                        .unmarshal(live, ObjectMeta.class)
                        .getManagedFields())
                .hasSize(1);
    }

    /** A snapshot pauses the containers that the status lists. */
    @Test
    void eachContainerOfALargePodKeepsItsStatus() {
        String id = "'containerd://" + "0".repeat(64) + "'";
        String state =
                "{'terminated':{'exitCode':1,'reason':'Error','message':'%s','startedAt':'t','finishedAt':'t','containerID':%s}}"
                        .formatted("x".repeat(4096), id);
        String container =
                "{'name':'c','state':%1$s,'lastState':%1$s,'ready':false,'restartCount':1,'image':%2$s,'imageID':%2$s,'containerID':%2$s,'started':false,'volumeMounts':[%3$s]}"
                        .formatted(state, id, repeat(50, "{'name':'v%d'}"));

        Pod pod = parse(pod(100, "'containerStatuses':[" + repeat(100, container) + "]"), Pod.class);

        assertThat(pod.getStatus().getContainerStatuses()).hasSize(100);
    }

    @Test
    void aLoadBalancerKeepsTheAddressOfEachNode() {
        String addresses = repeat(500, "{'hostname':'edge-%d'}");

        Service service = parse(
                "{'metadata':{'name':'web'},'status':{'loadBalancer':{'ingress':[" + addresses + "]}}}", Service.class);

        assertThat(service.getStatus().getLoadBalancer().getIngress()).hasSize(500);
    }
}
