package org.bowline.shell.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.NodeRole;
import org.bowline.shell.FakeContent;
import org.bowline.shell.FakePairing;
import org.bowline.shell.server.TestShell;
import org.bowline.testkit.FakeClusters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A shell with the cluster commands, three linked hosts and one uploaded provider. */
abstract class ClusterShellScenario {
    static final List<Class<?>> COMMANDS = TestShell.commands("cluster");
    static final Actor LOCAL = new Actor("local", "shell");
    static final ClusterChange.Create PAIR = new ClusterChange.Create(
            "demo",
            "roles-only",
            Optional.empty(),
            Map.of(FakeClusters.ALPHA, NodeRole.CONTROL_PLANE, FakeClusters.BETA, NodeRole.WORKER),
            Map.of());

    final FakeClusters clusters = new FakeClusters();
    final FakePairing pairing = new FakePairing();
    final FakeContent content = new FakeContent();
    TestShell shell;

    @BeforeEach
    void openShell(@TempDir Path base) throws Exception {
        shell = new TestShell(base);
        shell.install(COMMANDS, clusters, pairing, content);
        pairing.rows = List.of(
                FakePairing.row(FakeClusters.ALPHA, "alpha", true, true),
                FakePairing.row(FakeClusters.BETA, "beta", false, false),
                FakePairing.row(FakeClusters.GAMMA, "gamma", false, false));
        content.items = List.of(FakeContent.item("etcd.tar", 1, FakeClusters.PROVIDER));
    }

    @AfterEach
    void closeShell() throws Exception {
        shell.close();
    }
}
