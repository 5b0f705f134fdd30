package org.bowline.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.cluster.Fleet.soon;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.operation.Operation;
import org.junit.jupiter.api.BeforeEach;

/** A cluster with the control-plane nodes a, b and c, the worker d, and the spare e. */
abstract class RotationScenario extends FiveHosts {
    static final ClusterChange ROTATE = new ClusterChange.RotateKeys();

    String first;

    @BeforeEach
    void create() throws IOException {
        List.of(a, b, c, d, e).forEach(agent -> agent.driver.inOrder = false);
        a.create(fleet.roles("a b c", "d"));
        fleet.awaitRunning("a b c", "d");
        first = secret(a);
    }

    static String secret(TestAgent agent) {
        return agent.driver.running.map(Assignment::secret).orElse("");
    }

    /** Waits until the hosts share a secret that is not among the old ones, and returns it. */
    String awaitNewSecret(Set<String> old, TestAgent... agents) {
        fleet.skipUntil(Duration.ofSeconds(1), () -> {
            String now = secret(agents[0]);
            return !now.isEmpty()
                    && !old.contains(now)
                    && Stream.of(agents).allMatch(agent -> secret(agent).equals(now));
        });
        return secret(agents[0]);
    }

    static Operation operation(TestAgent agent) {
        return agent.clusters().operations().get(0);
    }

    static void awaitCompletion(TestAgent agent) {
        soon(() -> assertThat(operation(agent).status()).isEqualTo(Operation.Status.COMPLETED));
    }

    static Cluster stored(TestAgent agent) {
        return agent.snapshot().cluster().orElseThrow();
    }
}
