package org.bowline.itests.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.cluster.NodeRole;
import org.bowline.itests.provider.RoleHosts.Node;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Runs Debian's etcd as a cluster's workload. Written data must survive nodes joining and leaving. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EtcdProviderSlowIT {
    @TempDir
    static Path folder;

    @AutoClose
    private static RoleHosts hosts;

    private static final List<Node> CONTROL = new ArrayList<>();
    private static final List<Node> WORKERS = new ArrayList<>();

    @BeforeAll
    static void start() throws IOException {
        hosts = new RoleHosts("etcd", folder);
        for (int number = 1; number <= 3; number++) {
            CONTROL.add(hosts.join(number, NodeRole.CONTROL_PLANE));
        }
        WORKERS.add(hosts.join(4, NodeRole.WORKER));
        WORKERS.add(hosts.join(5, NodeRole.WORKER));
    }

    private static Etcd etcd(Node node) {
        return new Etcd(node.peer().address());
    }

    @Test
    @Order(1)
    void writesOnOneNodeAreVisibleOnAllOthers() throws Exception {
        etcd(CONTROL.get(0)).awaitMembers(3);
        etcd(CONTROL.get(1)).write("colour", "blue");

        for (Node worker : WORKERS) {
            assertThat(etcd(worker).read("colour")).isEqualTo("blue");
        }
        etcd(WORKERS.get(0)).write("colour", "red");
        assertThat(etcd(CONTROL.get(2)).read("colour")).isEqualTo("red");
    }

    @Test
    @Order(2)
    void theClusterGrowsToFiveNodesAndShrinksToThree() throws Exception {
        Node fourth = hosts.join(6, NodeRole.CONTROL_PLANE);
        Node fifth = hosts.join(7, NodeRole.CONTROL_PLANE);
        etcd(CONTROL.get(0)).awaitMembers(5);
        assertThat(etcd(fifth).read("colour")).isEqualTo("red");

        hosts.leave(fourth);
        hosts.leave(fifth);

        etcd(CONTROL.get(0)).awaitMembers(3);
        assertFree(fourth);
        assertThat(etcd(WORKERS.get(0)).read("colour")).isEqualTo("red");
    }

    @Test
    @Order(3)
    void aMemberThatLostItsDiskIsReplaced() throws Exception {
        Node lost = CONTROL.remove(2);
        lost.driver().stop(true);

        hosts.leave(lost);
        CONTROL.add(hosts.join(8, NodeRole.CONTROL_PLANE));

        etcd(CONTROL.get(0)).awaitMembers(3);
        assertThat(etcd(CONTROL.get(2)).read("colour")).isEqualTo("red");
    }

    /** A node is admitted again if it failed to start the first time, or if it started but never reported back. */
    @Test
    @Order(4)
    void aNodeMayBeAdmittedAgain() throws Exception {
        Node first = CONTROL.get(0);
        Node second = CONTROL.get(1);
        second.driver().stop(false);
        first.driver().admit(hosts.assignment(first), second.peer());
        first.driver().admit(hosts.assignment(first), second.peer());

        hosts.reconcile();
        first.driver().admit(hosts.assignment(first), second.peer());

        hosts.reconcile();
        etcd(CONTROL.get(0)).awaitMembers(3);
        assertThat(etcd(second).read("colour")).isEqualTo("red");
    }

    @Test
    @Order(5)
    void nothingIsLeftAfterAllNodesLeave() throws Exception {
        hosts.close();

        for (Node node : List.of(CONTROL.get(0), CONTROL.get(1), CONTROL.get(2), WORKERS.get(0))) {
            assertFree(node);
        }
    }

    private static void assertFree(Node node) throws IOException {
        etcd(node).awaitFree();
        assertThat(node.data().resolve("process/nodes")).doesNotExist();
    }
}
