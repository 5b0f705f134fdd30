package org.bowline.driver.kubernetes.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bowline.api.Reason;
import org.bowline.api.cluster.Placement;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.base.kubernetes.KubernetesManifest;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.TestNodes;
import org.bowline.testkit.MemoryContentStore;
import org.bowline.testkit.TestTar;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostChecksTest {
    private static byte[] bundle(String architecture) {
        KubernetesManifest.Program program = new KubernetesManifest.Program(1, "0".repeat(64));
        KubernetesManifest manifest = new KubernetesManifest(
                "1.34.3",
                architecture,
                Map.of("etcd", "3.5.9"),
                KubernetesManifest.REQUIRED.stream().collect(Collectors.toMap(name -> name, name -> program)),
                "registry.k8s.io/pause:1",
                "registry.k8s.io/coredns:1",
                "");
        TestTar tar = new TestTar().file(KubernetesManifest.FILE, manifest.toJson());
        KubernetesManifest.REQUIRED.forEach(name -> tar.file(KubernetesManifest.BIN + name, new byte[1]));
        return tar.file("oci-layout", new byte[1])
                .file("index.json", new byte[1])
                .end();
    }

    @Test
    void onlyAMissingUserNeedsUseraddAndAWritableDirectory(@TempDir Path etc) {
        Path unwritable = etc.resolve("missing");

        assertThat(HostChecks.userProblem("root", "no-useradd", unwritable)).isEmpty();
        assertThat(HostChecks.userProblem("no-user", "true", etc)).isEmpty();
        assertThat(HostChecks.userProblem("no-user", "no-useradd", etc).orElseThrow())
                .endsWith("is not installed");
        assertThat(HostChecks.userProblem("no-user", "true", unwritable).orElseThrow())
                .endsWith("is not writable");
    }

    @Test
    void kubeProxyNeedsTheNamesOfTcpAndUdp() {
        assertThat(HostChecks.namesProtocols("ip\t0\tIP\ntcp\t6\tTCP\t# transmission control\nudp 17 UDP"))
                .isTrue();
        assertThat(HostChecks.namesProtocols("tcp 6 TCP\n# udp 17 UDP\nudplite 136"))
                .isFalse();
        assertThat(HostChecks.namesProtocols("")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"amd64", "arm64"})
    void onlyABundleForAnotherArchitectureIsRefusedAndNothingIsUnpacked(String architecture, @TempDir Path data)
            throws IOException {
        MemoryContentStore store = new MemoryContentStore();
        Digest content = store.put(bundle(architecture));
        Placement planned = new Placement(
                content,
                Map.of(),
                Optional.empty(),
                TestNodes.FIRST,
                List.of(TestNodes.FIRST),
                Map.of("pod-range", "10.244.0.0/16", "service-range", "10.96.0.0/16"),
                false);

        List<Reason> missing = new HostChecks(
                        planned, new Bundles(store, archive -> List.of(), new NodePaths(data.resolve("kubernetes"))))
                .run(Optional.empty(), Optional.empty())
                .missing();

        // The other checks depend on the machine that runs this test.
        assertThat(missing)
                .filteredOn(reason -> reason.code().equals("kubernetes-architecture"))
                .hasSize(Image.hostPlatform().equals("linux/" + architecture) ? 0 : 1);
        assertThat(data).isEmptyDirectory();
    }
}
