package org.bowline.driver.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.api.RefusedException;
import org.bowline.driver.kubernetes.client.ApiConnection;
import org.bowline.driver.kubernetes.pki.NodeCredentials;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class AccessApiIT {
    @RegisterExtension
    static final TestApiServer SERVER = new TestApiServer();

    private final KubernetesClient api = SERVER.client();

    @Test
    void theConnectionLastsUntilItIsClosedOrItsCredentialsChange(@TempDir Path directory) throws IOException {
        Path kubeconfig = Files.copy(SERVER.kubeconfig(), directory.resolve("admin.conf"));
        AtomicInteger changes = new AtomicInteger();
        ApiConnection connection = new ApiConnection(kubeconfig, changes::incrementAndGet);
        try {
            connection.open();
            KubernetesClient first = connection.client();
            connection.open();
            assertThat(connection.client()).isSameAs(first);

            // The agent's own template, with the same credentials.
            String certificate = Files.readString(SERVER.kubeconfig().resolveSibling("cert.pem"));
            String key = Files.readString(SERVER.kubeconfig().resolveSibling("key.pem"));
            Files.writeString(
                    kubeconfig,
                    NodeCredentials.kubeconfig(
                            "plant",
                            "admin",
                            "https://" + api.getMasterUrl().getAuthority(),
                            certificate,
                            certificate,
                            key));
            connection.open();
            assertThat(connection.client()).isNotSameAs(first);
            await().atMost(Duration.ofMinutes(1)).until(() -> connection.state().isPresent());
            changes.set(0);
        } finally {
            connection.close();
        }

        assertThat(changes).hasPositiveValue();
        assertThat(connection.state()).isEmpty();
        assertThatThrownBy(connection::client).isInstanceOf(RefusedException.class);
    }
}
