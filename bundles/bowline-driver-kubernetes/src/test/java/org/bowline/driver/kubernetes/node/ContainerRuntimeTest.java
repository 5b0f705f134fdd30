package org.bowline.driver.kubernetes.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.bowline.base.json.Json;
import org.bowline.base.process.FileTree;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.Templates;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class ContainerRuntimeTest {
    /** The host-local plug-in has written these files. */
    @Test
    void newPodsContinueAfterTheAddressesOfThePreviousOnes(@TempDir Path root) throws IOException {
        NodePaths paths = new NodePaths(root);
        JsonNode network = Json.MAPPER.readTree(Templates.render(
                "cni.json",
                Map.of(
                        "node",
                        paths.node(),
                        "runtime",
                        root.resolve("run"),
                        "bridge",
                        "cni0",
                        "hostPortConditions",
                        "",
                        "modulePlugins",
                        "",
                        "mtu",
                        1500,
                        "podSubnet",
                        "10.244.0.0/24")));
        Path addresses = Path.of(
                network.findValue("dataDir").asString(), network.path("name").asString());
        ContainerRuntime runtime = new ContainerRuntime(paths);
        runtime.releasePodAddresses(); // on a new node
        Files.writeString(Files.createDirectories(addresses).resolve("10.244.0.2"), "sandbox\r\neth0");
        Files.writeString(addresses.resolve("last_reserved_ip.0"), "10.244.0.2");

        runtime.releasePodAddresses();

        assertThat(FileTree.children(addresses)).containsExactly(paths.lastPodAddress());
        assertThat(paths.lastPodAddress()).hasContent("10.244.0.2");
    }

    private static final String SHIM = "/usr/bin/containerd-shim-runc-v2 -namespace k8s.io"
            + " -id 1e5df0c20917b1066c4bcc1be8313afd767c62876251bbab141791d0f419d800 -address ";

    /** containerd 2.1.9 created this socket for this sandbox. */
    @Test
    void findsTheSocketOfAShimWithoutItsTasks() {
        assertThat(ContainerRuntime.shimSocket(SHIM + "/run/bowline-kubernetes/runtime/containerd.sock"))
                .contains(
                        Path.of("/run/containerd/s/7a2d9654bc118d5bd5e69f22a6e76fd7b5061c23bd8e27514fd21f8196457489"));
    }

    @Test
    void ignoresTheShimsOfAnotherContainerdAndOtherPrograms() {
        assertThat(ContainerRuntime.shimSocket(SHIM + "/run/containerd/containerd.sock"))
                .isEmpty();
        assertThat(ContainerRuntime.shimSocket("ctr -address " + ContainerRuntime.SOCKET + " shim -id 1"))
                .isEmpty();
    }
}
