package org.bowline.cli.pack;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bowline.base.application.SiteManifest;
import org.bowline.base.kubernetes.KubernetesManifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DestinationsTest {
    private final TestReceipt site = new TestReceipt("aurora").withKubernetes("1.34.3");

    @TempDir
    Path directory;

    private void check(String version) throws IOException {
        var program = new KubernetesManifest.Program(1, "0".repeat(64));
        var bundle = new KubernetesManifest(
                version,
                "amd64",
                Map.of("etcd", "3.5.16"),
                KubernetesManifest.REQUIRED.stream().collect(Collectors.toMap(name -> name, name -> program)),
                "registry.k8s.io/pause:1",
                "registry.k8s.io/coredns:1",
                "");
        SiteDocument file =
                new SiteDocument(Files.writeString(directory.resolve("site.yaml"), "kubernetes: {bundle: b}"));

        Destinations.read(List.of(site.write(directory.resolve("receipt"))))
                .check(file, new SiteManifest("ferry", 1, "{}", List.of(), List.of()), Optional.of(bundle));
        file.requireNoProblems();
    }

    @Test
    void aSiteCanKeepItsMinorVersionOrUpgradeToTheNextOne() {
        assertThatNoException().isThrownBy(() -> check("1.34.5"));
        assertThatNoException().isThrownBy(() -> check("1.35.0"));
        assertThatThrownBy(() -> check("1.36.0")).hasMessageContainingAll("aurora", "1.36.0");
        assertThatThrownBy(() -> check("1.33.7")).hasMessageContainingAll("aurora", "1.33.7");
    }

    @Test
    void theNextMinorVersionIsRefusedWhileANodeIsOutdated() {
        site.withOutdatedNode("Kubernetes 1.33.7");

        assertThatThrownBy(() -> check("1.35.0")).hasMessageContainingAll("edge-1", "1.35.0");
        assertThatNoException().isThrownBy(() -> check("1.34.5"));
    }
}
