package org.bowline.rest.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.ee10.servlet.ServletHolder;
import org.eclipse.jetty.server.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UiUnavailablePageTest {
    private final Server server = new Server(new InetSocketAddress("127.0.0.1", 0));
    private final HttpClient client = HttpClient.newHttpClient();

    @BeforeEach
    void start() throws Exception {
        ServletContextHandler context = new ServletContextHandler("/");
        context.addServlet(new ServletHolder(new UiUnavailablePage()), "/*");
        server.setHandler(context);
        server.start();
    }

    @AfterEach
    void end() throws Exception {
        server.stop();
    }

    private HttpResponse<String> get(String path) throws Exception {
        return client.send(HttpRequest.newBuilder(server.getURI().resolve(path)).build(), BodyHandlers.ofString());
    }

    @Test
    void thePageReloadsAutomatically() throws Exception {
        HttpResponse<String> page = get("/updates");

        assertThat(page.statusCode()).isEqualTo(503);
        assertThat(page.body()).contains("http-equiv=\"refresh\"", "The agent is starting");
        assertThat(page.headers().firstValue("Cache-Control")).contains("no-store");
        assertThat(page.headers().firstValue("Retry-After")).contains("1");
    }

    @Test
    void aRequestForTheScriptTriggersAReload() throws Exception {
        HttpResponse<String> script = get("/assets/app-ABC.js");

        assertThat(script.statusCode()).isEqualTo(200);
        assertThat(script.body()).contains("location.reload()");
        assertThat(script.headers().firstValue("Cache-Control")).contains("no-store");
        assertThat(get("/assets/app-ABC.css").statusCode()).isEqualTo(503);
    }
}
