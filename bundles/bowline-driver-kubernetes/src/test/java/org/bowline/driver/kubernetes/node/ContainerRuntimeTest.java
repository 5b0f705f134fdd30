package org.bowline.driver.kubernetes.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContainerRuntimeTest {
    @Test
    void findsTheShimSocketsOfBothVersions(@TempDir Path first, @TempDir Path second) throws IOException {
        assertThat(ContainerRuntime.shimSocket(first)).isEmpty();
        Files.writeString(first.resolve("address"), "unix:///run/containerd/s/1");
        Files.writeString(
                second.resolve("bootstrap.json"), "{\"version\":3,\"address\":\"unix:///run/containerd/s/2\"}");

        assertThat(ContainerRuntime.shimSocket(first)).contains(Path.of("/run/containerd/s/1"));
        assertThat(ContainerRuntime.shimSocket(second)).contains(Path.of("/run/containerd/s/2"));
    }
}
