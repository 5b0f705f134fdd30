package org.bowline.itests.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import org.bowline.api.cluster.NodeRole;
import org.bowline.itests.Site;
import org.bowline.itests.provider.RoleHosts.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WebProviderTest {
    private final HttpClient browser = HttpClient.newHttpClient();

    @TempDir
    Path folder;

    @Test
    void everyNodeServesAPageAboutItself() throws Exception {
        try (RoleHosts hosts = new RoleHosts("web", folder)) {
            Node control = hosts.join(1, NodeRole.CONTROL_PLANE);
            assertThat(page(hosts, control))
                    .contains("edge-1", "A control plane node of the cluster site")
                    .doesNotContain("edge-2");

            Node worker = hosts.join(2, NodeRole.WORKER);

            assertThat(page(hosts, worker)).contains("A worker node of the cluster site");
            String listed = "worker edge-2 http://" + worker.peer().address();
            await().atMost(Site.TIMEOUT)
                    .untilAsserted(() -> assertThat(page(hosts, control)).contains(listed));
        }
    }

    private String page(RoleHosts hosts, Node node) throws IOException, InterruptedException {
        String url = hosts.state(node).facts().get("page");
        return browser.send(
                        HttpRequest.newBuilder(URI.create(String.valueOf(url))).build(), BodyHandlers.ofString())
                .body();
    }
}
