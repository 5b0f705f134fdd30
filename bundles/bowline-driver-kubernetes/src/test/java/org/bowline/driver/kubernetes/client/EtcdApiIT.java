package org.bowline.driver.kubernetes.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class EtcdApiIT {
    @RegisterExtension
    static final TestApiServer SERVER = new TestApiServer();

    @Test
    void listsManyKeysAndChangesLargeValues(@TempDir Path directory) throws IOException {
        Files.copy(SERVER.kubeconfig().resolveSibling("key.pem"), directory.resolve("node.key"));
        Files.copy(SERVER.kubeconfig().resolveSibling("cert.pem"), directory.resolve("cert.pem"));
        List<String> keys = IntStream.range(1000, 1510)
                .mapToObj(number -> "/shop/" + number)
                .toList();
        byte[] large = new byte[1_570_000];
        new Random(1).nextBytes(large);
        try (NodeHttpClient client = new NodeHttpClient(SERVER.etcdUrl(), directory, "cert.pem", "cert.pem")) {
            Etcd etcd = new Etcd(client);
            for (String key : keys) {
                etcd.put(key, new byte[1]);
            }
            etcd.put("/shop0/large", large);

            assertThat(etcd.keys("/shop/")).isEqualTo(keys);
            assertThat(etcd.get("/shop0/large").orElseThrow()).isEqualTo(large);

            etcd.delete("/shop0/large");
            etcd.delete("/shop0/large");
            assertThat(etcd.get("/shop0/large")).isEmpty();
            assertThat(etcd.keys("/shop0/")).isEmpty();
        }
    }
}
