package org.bowline.driver.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.Placement;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Images;
import org.bowline.api.identity.HostId;
import org.bowline.testkit.MemoryContentStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a host without podman. With podman it is tested from outside, in {@code ContainersNetnsIT}. */
class ContainerDriverTest {
    private static final Peer SELF =
            new Peer(new HostId("a".repeat(HostId.LENGTH)), "edge", "127.0.0.1", NodeRole.WORKER, 0);
    private static final String POD =
            "{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {nodeName: %s, containers: [{name: web, image: web, ports: [{containerPort: 80, hostPort: %d}]}]}}";

    private final MemoryContentStore store = new MemoryContentStore();
    private ContainerDriver driver;

    @TempDir
    Path data;

    private static final class NoImages implements Images {
        @Override
        public List<CatalogItem> archives() {
            return List.of();
        }

        @Override
        public Map<Digest, Blob> blobs(CatalogItem archive) {
            return Map.of();
        }

        @Override
        public InputStream open(CatalogItem archive, Blob blob, long offset) {
            return InputStream.nullInputStream();
        }

        @Override
        public List<ImageSharing> sharing(CatalogItem archive) {
            return List.of();
        }
    }

    @BeforeEach
    void start() throws IOException {
        driver = new ContainerDriver(data, SELF.host(), store, new NoImages(), "/no/podman");
    }

    private Digest pod(String node, int port) {
        return store.put(POD.formatted(node, port).getBytes(StandardCharsets.UTF_8));
    }

    private List<Reason> missing(Digest content) throws IOException {
        return driver.check(new Placement(content, Map.of(), Optional.empty(), SELF, List.of(SELF), Map.of(), false))
                .missing();
    }

    @Test
    void theCheckNamesPodmanImageAndPort() throws IOException {
        try (ServerSocket taken = new ServerSocket(0)) {
            Digest content = pod("edge", taken.getLocalPort());

            assertThat(missing(content))
                    .extracting(Reason::refusal)
                    .containsExactly(Refusal.HOST_UNFIT, Refusal.IMAGE_MISSING, Refusal.PORT_TAKEN);
        }
    }

    @Test
    void aNodeWithoutPodsNeedsNoPodman() throws IOException {
        Digest content = pod("other", 8080);
        Assignment wanted = new Assignment(
                "c1", "site", Optional.of(content), Map.of(), "", true, SELF, List.of(SELF), List.of(SELF), Map.of());

        assertThat(missing(content)).extracting(Reason::refusal).containsExactly(Refusal.IMAGE_MISSING);
        assertThat(driver.reconcile(wanted)).isEqualTo(RoleState.running(Map.of()));
        driver.stop(true);
    }

    @Test
    void logsOfAllContainersAreMergedAndFollowed() throws IOException {
        driver.reconcile(new Assignment(
                "c1",
                "site",
                Optional.of(pod("other", 1)),
                Map.of(),
                "",
                true,
                SELF,
                List.of(SELF),
                List.of(SELF),
                Map.of()));
        Path logs = Files.createDirectories(data.resolve("containers/clusters/c1/logs"));
        String line = "2026-01-01T01:00:0%d.5+01:00 stdout F %s";
        Files.writeString(
                logs.resolve("web_a.log"),
                line.formatted(1, "one\n") + line.formatted(3, "three\n") + line.formatted(4, "fo"));
        Files.writeString(logs.resolve("db_b.log"), "rest of a line\n" + line.formatted(2, "two\n"));

        LogPage first = driver.logs("", 2, "");
        Files.writeString(logs.resolve("web_a.log"), "ur\n", StandardOpenOption.APPEND);
        Files.writeString(logs.resolve("db_b.log"), line.formatted(5, "anew\n"));

        assertThat(first.lines()).containsExactly("2026-01-01T00:00:02Z db/b two", "2026-01-01T00:00:03Z web/a three");
        assertThat(driver.logs("", 9, first.cursor()).lines())
                .containsExactly("2026-01-01T00:00:04Z web/a four", "2026-01-01T00:00:05Z db/b anew");
    }
}
