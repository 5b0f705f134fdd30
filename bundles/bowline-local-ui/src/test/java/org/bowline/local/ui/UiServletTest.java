package org.bowline.local.ui;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.base.hash.Sha256;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.ee10.servlet.ServletHolder;
import org.eclipse.jetty.server.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UiServletTest {
    private static final Pattern ASSET = Pattern.compile("/assets/app-[A-Z0-9]+\\.(js|css)");

    private static final Pattern SCRIPT = Pattern.compile("/assets/app-[A-Z0-9]+\\.js");

    private final HttpClient client = HttpClient.newHttpClient();
    private FakeAgent agent;

    @BeforeEach
    void start() throws Exception {
        agent = new FakeAgent(0);
    }

    @AfterEach
    void end() throws Exception {
        agent.close();
    }

    private HttpResponse<String> send(String method, String path, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(agent.url() + path))
                .method(method, HttpRequest.BodyPublishers.noBody());
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), BodyHandlers.ofString());
    }

    private static String header(HttpResponse<?> response, String name) {
        return response.headers().firstValue(name).orElse("");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/hosts", "/content", "/cluster", "/docs/quick-start"})
    void everyClientRouteReturnsTheUncachedPage(String path) throws Exception {
        HttpResponse<String> page = send("GET", path);

        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(page.body()).contains("<div id=\"app\">").doesNotContain("@script@");
        assertThat(header(page, "Cache-Control")).isEqualTo("no-store");
    }

    @Test
    void referencedAssetsExistAndAreCachedIndefinitely() throws Exception {
        Matcher assets = ASSET.matcher(send("GET", "/").body());
        int found = 0;
        while (assets.find()) {
            HttpResponse<String> asset = send("GET", assets.group());
            assertThat(asset.statusCode()).isEqualTo(200);
            assertThat(header(asset, "Cache-Control")).contains("immutable");
            assertThat(header(asset, "Content-Type")).startsWith("text/");
            found++;
        }
        assertThat(found).isEqualTo(3); // the import map also refers to the script
    }

    @Test
    void stalledClientsDoNotExhaustTheThreadPool() throws Exception {
        Matcher script = SCRIPT.matcher(send("GET", "/").body());
        assertThat(script.find()).isTrue();
        String request = "GET " + script.group() + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
        List<Socket> browsers = new ArrayList<>();
        try {
            for (int i = 0; i <= FakeAgent.THREADS; i++) {
                Socket browser = new Socket();
                browsers.add(browser);
                browser.setSoTimeout(25_000); // below Jetty's idle timeout of 30 s
                browser.setReceiveBufferSize(2 << 10);
                browser.connect(new InetSocketAddress(
                        "127.0.0.1", URI.create(agent.url()).getPort()));
                browser.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
                assertThat(browser.getInputStream().read()).isEqualTo('H');
            }

            assertThat(send("GET", "/hosts").statusCode()).isEqualTo(200);
        } finally {
            for (Socket browser : browsers) {
                browser.close();
            }
        }
    }

    @Test
    void theSecurityPolicyForbidsExternalResourcesAndFraming() throws Exception {
        HttpResponse<String> page = send("GET", "/");

        assertThat(header(page, "Content-Security-Policy"))
                .startsWith("default-src 'none'")
                .doesNotContain("unsafe")
                .contains("frame-ancestors 'none'");
        assertThat(header(page, "X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(page.body()).doesNotContain("http://", "https://", "style=", "<style");
    }

    @Test
    void thePolicyAllowsTheImportMapByItsHash() throws Exception {
        HttpResponse<String> page = send("GET", "/");

        String map = page.body().split("<script type=\"importmap\">|</script>")[1];
        byte[] hash = Sha256.digest().digest(map.getBytes(StandardCharsets.UTF_8));
        assertThat(header(page, "Content-Security-Policy"))
                .contains("script-src 'self' 'sha256-" + Base64.getEncoder().encodeToString(hash) + "';");
    }

    @Test
    void aChangeToAnyFileOfAModuleGivesAllItsFilesNewUrls() throws Exception {
        String first = agent.install("acme", Map.of("index.js", "a", "lib/more.js", "1"))
                .script();
        HttpResponse<String> more = send("GET", first.replace("index.js", "lib/more.js"));
        assertThat(more.body()).isEqualTo("1");
        assertThat(header(more, "Cache-Control")).contains("immutable");
        assertThat(header(more, "Content-Type")).startsWith("text/javascript");

        String second = agent.install("acme", Map.of("index.js", "a", "lib/more.js", "2"))
                .script();

        assertThat(send("GET", second.replace("index.js", "lib/more.js")).body())
                .isEqualTo("2");
        assertThat(send("GET", first).statusCode()).isEqualTo(404);
    }

    @Test
    void aDocumentCannotInjectMarkup() throws Exception {
        String markdown = "<script>x</script>\n\n[a](javascript:x) [b](../../../docs/users.md#roles)";
        UiModule.View view = agent.install("acme", Map.of("docs/acme.md", markdown));

        assertThat(send("GET", view.documents().get(0).url()).body())
                .doesNotContain("<script>", "javascript:")
                .contains("href=\"/docs/users\"");
    }

    @Test
    void aMatchingEtagReturnsNotModified() throws Exception {
        String tag = header(send("GET", "/favicon.svg"), "ETag");

        HttpResponse<String> again = send("GET", "/favicon.svg", "If-None-Match", tag);

        assertThat(again.statusCode()).isEqualTo(304);
        assertThat(again.body()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/nothing.js",
                "/assets/",
                "/assets/..%2findex.html",
                "/api",
                "/v2/",
                "/org/bowline/local/ui/UiServlet.class",
                "/META-INF/MANIFEST.MF"
            })
    void unknownPathsAreNotFound(String path) throws Exception {
        assertThat(send("GET", path).statusCode()).isBetween(400, 404);
    }

    @Test
    void anOutdatedScriptUrlReloadsThePage() throws Exception {
        HttpResponse<String> script = send("GET", "/assets/app-0LDER000.js");

        assertThat(script.statusCode()).isEqualTo(200);
        assertThat(script.body()).contains("location.reload()");
        assertThat(header(script, "Content-Type")).startsWith("text/javascript");
        assertThat(header(script, "Cache-Control")).isEqualTo("no-store");
        assertThat(send("GET", "/assets/app-0LDER000.css").statusCode()).isEqualTo(404);
    }

    @Test
    void apiPathsReturn503WhileTheRestModuleIsUnavailable() throws Exception {
        Server server = new Server(new InetSocketAddress("127.0.0.1", 0));
        ServletContextHandler context = new ServletContextHandler("/");
        ServletHolder ui = new ServletHolder(new UiServlet(new UiModules()));
        ui.setAsyncSupported(true);
        context.addServlet(ui, "/*");
        server.setHandler(context);
        server.start();
        try {
            HttpRequest request = HttpRequest.newBuilder(server.getURI().resolve("/api/v1/hosts"))
                    .build();
            HttpResponse<String> response = client.send(request, BodyHandlers.ofString());

            assertThat(response.statusCode()).isEqualTo(503);
            assertThat(response.body()).contains("urn:bowline:problem:starting", "\"fix\"");
            assertThat(header(response, "Content-Type")).startsWith("application/problem+json");
            assertThat(header(response, "Retry-After")).isEqualTo("1");
        } finally {
            server.stop();
        }
    }

    @Test
    void allowsOnlyGetAndHead() throws Exception {
        HttpResponse<String> response = send("POST", "/");

        assertThat(response.statusCode()).isEqualTo(405);
        assertThat(header(response, "Allow")).isEqualTo("GET, HEAD");
    }
}
