package org.bowline.driver.kubernetes.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.bowline.driver.kubernetes.model.TestNodes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContainerRuntimeTest {
    @Test
    void onlyContainersFromBeforeARestoreAreOutdated(@TempDir Path before, @TempDir Path after) throws IOException {
        Optional<Recovery> quorum = Optional.of(new Recovery("edge", 1, TestNodes.FIRST.host(), "", 0));
        Optional<Recovery> restore = Optional.of(new Recovery("edge", 2, TestNodes.FIRST.host(), "000001-manual", 2));
        assertThat(ContainerRuntime.predatesRestore(before, Optional.empty())).isFalse();
        assertThat(ContainerRuntime.predatesRestore(before, quorum)).isFalse();

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(ContainerRuntime.predatesRestore(before, restore)).isTrue();
            assertThat(ContainerRuntime.predatesRestore(after, restore)).isFalse();
        }

        Optional<Recovery> later = Optional.of(new Recovery("edge", 3, TestNodes.FIRST.host(), "", 2));
        assertThat(ContainerRuntime.predatesRestore(before, later)).isTrue();
        assertThat(ContainerRuntime.predatesRestore(after, later)).isFalse();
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
