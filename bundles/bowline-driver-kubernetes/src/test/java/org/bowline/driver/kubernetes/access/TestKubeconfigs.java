package org.bowline.driver.kubernetes.access;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.bowline.driver.kubernetes.model.TestNodes;

/** Issues the records of kubeconfigs in a {@link TestCluster}. */
final class TestKubeconfigs {
    static final Instant NOW = Instant.parse("2026-06-15T12:00:00Z");
    static final String CA = "ca";

    final TestCluster cluster = new TestCluster();
    final KubeconfigStore store = new KubeconfigStore(cluster.group);

    TestKubeconfigs() throws IOException {}

    /** Returns a grant for one day. */
    static Grant grant(String role, String... namespaces) {
        return new Grant("laptop", role, List.of(namespaces), NOW, NOW.plus(Duration.ofDays(1)));
    }

    IssuedKubeconfig issue(Grant grant) throws IOException {
        return issue(grant, null, TestNodes.FIRST);
    }

    IssuedKubeconfig issue(Grant grant, String account, Peer node) throws IOException {
        return store.add(
                TestCluster.ID, grant, new IssuedKubeconfig.Owner("ann", account, node.host()), CA, Actor.SYSTEM);
    }

    void revoke(IssuedKubeconfig kubeconfig) throws IOException {
        store.remove(TestCluster.ID, kubeconfig.id(), Actor.SYSTEM);
    }

    KubeconfigList list() {
        return store.read(TestCluster.ID);
    }
}
