package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Iterator;
import org.bowline.spi.rest.ApiJson;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests that the pairing token contains the address at which the browser reached this host. */
class TokenAddressTest {
    @TempDir
    Path data;

    TestApi api;

    @BeforeEach
    void start() throws Exception {
        api = new TestApi(data);
        api.pairing.leading = true;
    }

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    @Test
    void theTokenContainsTheAddressFromTheUrl() throws Exception {
        assertThat(tokenAddress("192.0.2.7:5080", "/leader/token", "")).isEqualTo("192.0.2.7");
        assertThat(tokenAddress("192.0.2.7", "/leader", "/token")).isEqualTo("192.0.2.7");
        assertThat(tokenAddress("[::1]:5080", "/leader", "/token")).isEqualTo("::1");
    }

    @Test
    void forAHostNameTheTokenContainsTheLocalAddress() throws Exception {
        assertThat(tokenAddress("edge-1:5080", "/leader/token", "")).isEqualTo("127.0.0.1");
        assertThat(tokenAddress("localhost", "/leader", "/token")).isEqualTo("127.0.0.1");
    }

    private String tokenAddress(String host, String path, String pointer) throws Exception {
        var response = api.send(api.as("operator", path).header("Host", host));
        return TestApi.json(response).at(pointer + "/addresses/0").asString();
    }

    @Test
    void startingToLeadReturnsATokenWithTheSameAddress() throws Exception {
        for (String path : new String[] {"/leader", "/leader/takeover"}) {
            var started = api.send(
                    api.as("admin", path).header("Host", "192.0.2.7:5080").method("POST", BodyPublishers.noBody()));
            assertThat(TestApi.json(started).at("/token/addresses/0").asString())
                    .as(path)
                    .isEqualTo("192.0.2.7");
        }
    }

    @Test
    void eventsUseEachClientsAddressAndViewersSeeNoToken() throws Exception {
        assertThat(snapshot("operator", "192.0.2.7")
                        .at("/leader/token/addresses/0")
                        .asString())
                .isEqualTo("192.0.2.7");
        assertThat(snapshot("operator", "localhost")
                        .at("/leader/token/addresses/0")
                        .asString())
                .isEqualTo("127.0.0.1");
        assertThat(snapshot("viewer", "192.0.2.7").at("/leader/token").isNull()).isTrue();
    }

    private JsonNode snapshot(String role, String host) throws Exception {
        var request = api.as(role, "/events").header("Host", host).build();
        try (var lines =
                HttpClient.newHttpClient().send(request, BodyHandlers.ofLines()).body()) {
            Iterator<String> line = lines.iterator();
            String data = "";
            while (!data.startsWith("data: ")) {
                data = line.next();
            }
            return ApiJson.MAPPER.readTree(data.substring("data: ".length()));
        }
    }
}
