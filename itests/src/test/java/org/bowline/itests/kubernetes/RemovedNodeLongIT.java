package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.bowline.itests.Agent;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * A control-plane node is removed while its host is unreachable. After a takeover, that host keeps its etcd data,
 * although etcd no longer accepts the member.
 */
class RemovedNodeLongIT extends KubernetesScenario {
    private HostFaults hosts;
    private SiteOperator operator;

    @BeforeAll
    void start() throws IOException {
        site = TestAgents.kubernetesSite(SiteOperator.NODES);
        hosts = new HostFaults(site);
        operator = new SiteOperator(site, hosts);
        eventually(operator::repair);
    }

    @Test
    @Order(1)
    void aRenamedHostCanBeAddedAgainAfterATakeover() throws IOException {
        String id = SiteOperator.id(edge(3));
        SiteOperator.accepted(
                edge(3).rest().change("/config/bowline.host", "*", Map.of("values", Map.of("name", "gate"))));
        eventually(() -> assertThat(edge(1).rest().get("/hosts").findValuesAsString("name"))
                .contains("gate"));
        hosts.powerOff(edge(3));
        remove(id, "first");
        hosts.powerOff(edge(2));
        takeOver(edge(1));

        assertRejoins(edge(3), "first");
    }

    @Test
    @Order(2)
    void theNodeRejoinsIfItsOwnTakeoverForgetsTheRemoval() throws IOException {
        String id = SiteOperator.id(edge(2));
        hosts.isolate(edge(2)); // its kubelet keeps running
        remove(id, "second");
        addMemberWithoutANode();
        hosts.powerOffExcept(List.of(edge(2)));
        hosts.reconnectAll();
        takeOver(edge(2));
        hosts.start(List.of(edge(1))); // alone, because two leaders with a quorum would refuse the takeover
        eventually(
                () -> assertThat(SiteOperator.allows(edge(1), "/leader/yield")).isTrue());
        edge(1).rest().post("/leader/yield", Map.of());

        assertRejoins(edge(2), "second");
    }

    /** Afterwards, creates a ConfigMap that the node's etcd data lacks. */
    private void remove(String id, String configMap) throws IOException {
        eventually(() -> assertThat(operator.rest().get("/cluster").findValuesAsString("state"))
                .contains("away"));
        eventually(() -> operator.confirm("DELETE", "/cluster/nodes/" + id, Map.of()));
        eventually(() ->
                assertThat(operator.rest().get("/cluster").at("/cluster/nodes")).hasSize(SiteOperator.NODES - 1));
        eventually(() -> operator.shell(operator.leader(), "kubectl get --raw /readyz"));
        operator.shell(operator.leader(), "kubectl create configmap " + configMap);
    }

    /** A takeover leaves such a member behind if it forgets that a node was added. etcd allows only one learner. */
    private void addMemberWithoutANode() throws IOException {
        Agent host = operator.leader();
        eventually(() -> site.on(host, """
                cd /run/bowline-kubernetes/config
                %s/data/kubernetes/bin/etcdctl --endpoints=https://127.0.0.1:2379 --cacert=etcd-ca.crt --cert=etcd.crt \\
                    --key=node.key member add forgotten --learner --peer-urls=https://192.0.2.1:2380""".formatted(host.base())));
    }

    private void takeOver(Agent host) throws IOException {
        operator.prefer(host);
        eventually(
                () -> assertThat(SiteOperator.allows(host, "/leader/takeover")).isTrue());
        operator.confirm("POST", "/leader/takeover", Map.of());
    }

    private void assertRejoins(Agent node, String configMap) throws IOException {
        eventually(operator::repair);

        awaitHealthy(SiteOperator.NODES);
        assertThat(operator.shell(node, "kubectl get configmaps")).contains(configMap);
        assertThat(node.base().resolve("data/kubernetes/node/etcd.before-rejoin/member/snap/db"))
                .isNotEmptyFile();
    }
}
