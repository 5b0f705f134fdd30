package org.bowline.rest.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.eclipse.jetty.server.LocalConnector;
import org.eclipse.jetty.server.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests Jetty's responses while no servlet is registered. */
class ProblemPagesTest {
    private final Server server = new Server();
    private final LocalConnector connector = new LocalConnector(server);

    @BeforeEach
    void begin() throws Exception {
        server.addConnector(connector);
        server.setErrorHandler(new ProblemPages());
        server.start();
    }

    @AfterEach
    void end() throws Exception {
        server.stop();
    }

    @Test
    void aRestPathIsTemporarilyUnavailable() throws Exception {
        assertThat(get("/api/v1/updates/rollout")).contains(" 503 ", "Retry-After: 1", "urn:bowline:problem:starting");
    }

    @Test
    void anyOtherPathIsNotFound() throws Exception {
        assertThat(get("/index.html"))
                .contains(" 404 ", "urn:bowline:problem:not-found")
                .doesNotContain("Retry-After");
    }

    private String get(String path) throws Exception {
        return connector.getResponse("GET " + path + " HTTP/1.1\r\nHost: edge-1\r\nConnection: close\r\n\r\n");
    }
}
