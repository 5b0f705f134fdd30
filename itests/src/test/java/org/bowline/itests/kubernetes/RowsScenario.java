package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;

/**
 * Independent tests on one control-plane node and two workers. Each has its own namespace, in which the pod
 * {@code rows-0} appends rows to a file in the claim {@code data}.
 */
abstract class RowsScenario extends ApplicationScenario {
    /** Undoes a test's changes to the site, even if it has failed. */
    final Deque<Action> cleanups = new ArrayDeque<>();

    String namespace;
    private String bundle;

    @BeforeAll
    void start() throws IOException {
        site = TestAgents.kubernetesSite(3, AgentFiles.hash(PASSWORD));
        bundle = site.upload(Inputs.bundle(Inputs.VERSION));
        site.upload(Inputs.busybox());
        createCluster(edge(2), edge(3));
    }

    @AfterEach
    void cleanUp() throws Exception {
        steps.resume();
        while (!cleanups.isEmpty()) {
            cleanups.pop().run();
        }
    }

    void createCluster(Agent... workers) throws IOException {
        site.createCluster(site.planCluster(
                bundle,
                List.of(edge(1)),
                List.of(workers),
                Map.of("virtual-ip", site.virtualIp(), "control-plane-workloads", "true")));
    }

    void deploy(String name, Agent node) throws IOException {
        namespace = name;
        apply("rows.yaml", Map.of("namespace", name, "node", node.name()));
    }

    /** Deploys the pod, and writes the row "one". */
    void begin(String name, Agent node) throws IOException {
        deploy(name, node);
        awaitRows();
        write("one");
    }

    String claim() {
        return namespace + "/data";
    }

    String volume() throws IOException {
        return site.volume(claim()).path("volume").asString();
    }

    String inPod(String script) throws IOException {
        return site.kubectl("exec", "-n", namespace, "rows-0", "--", "/bin/sh", "-ec", script);
    }

    void write(String row) throws IOException {
        inPod("echo " + row + " >>/data/rows");
    }

    List<String> rows() throws IOException {
        return inPod("[ ! -e /data/rows ] || cat /data/rows").lines().toList();
    }

    /** Waits for a running pod. Its first response must be right, because wrong data must never be served. */
    void awaitRows(String... expected) {
        AtomicReference<List<String>> first = new AtomicReference<>();
        eventually(() -> first.set(rows()));
        assertThat(first.get()).containsExactly(expected);
    }

    String podUid() throws IOException {
        return get("pod rows-0 -n " + namespace).at("/metadata/uid").asString();
    }

    /** Changes a field of the snapshot settings until the test ends. */
    void configure(String field, int value) throws Exception {
        String command = "setting:set bowline.snapshots -y --no-wait " + field + "=";
        shell(0, command + value);
        cleanups.push(() -> shell(0, command));
    }
}
