package org.bowline.driver.kubernetes.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.cluster.NodeRole;
import org.bowline.driver.kubernetes.model.ComponentFlags;
import org.bowline.driver.kubernetes.model.Components;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lets the real programs of the newest test bundle parse the generated flags. */
class CommandLinesApiIT {
    private final Map<String, Object> values = new HashMap<>();
    private final Bundles.Programs programs;

    CommandLinesApiIT(@TempDir Path directory) throws IOException {
        for (String name : Components.ALL) {
            boolean available =
                    List.of("etcd", "kube-apiserver", "kube-controller-manager").contains(name);
            Files.createSymbolicLink(
                    directory.resolve(name), available ? TestApiServer.program(name) : Path.of("/bin/true"));
        }
        programs =
                new Bundles.Programs(new TestCluster().bundle, UpgradeRulesTest.bundle("1.34.3", "3.5.9"), directory);
        Stream.of("name", "node", "config", "cluster", "hostLabel", "auditLog", "host")
                .forEach(name -> values.put(name, "x"));
        values.putAll(Map.of(
                "address", "192.0.2.1", "peerUrl", "https://10.244.0.1:2380", "oomScore", 0, "nodeGracePeriod", "50s"));
        values.putAll(Map.of("serviceRange", "10.96.0.0/16", "podRange", "10.244.0.0/16", "leaderElection", true));
    }

    private Optional<String> rejection(String component, String flag) throws IOException {
        ComponentFlags flags = new ComponentFlags(Map.of(component, List.of(flag)));
        return new CommandLines(programs, values, flags).findRejection(NodeRole.CONTROL_PLANE);
    }

    @Test
    void theGeneratedFlagsAndAValidAdditionAreAccepted() throws IOException {
        assertThat(rejection("etcd", "--quota-backend-bytes=4000000000")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "etcd, --nonsense=1",
        "etcd, --max-wals=nonsense",
        "kube-apiserver, --nonsense",
        "kube-apiserver, --event-ttl=nonsense"
    })
    void anUnknownFlagOrAnInvalidValueIsNamed(String component, String flag) throws IOException {
        assertThat(rejection(component, flag).orElseThrow())
                .startsWith(component)
                .contains("nonsense");
    }
}
