package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.EnumSet;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.rest.RestPlugin;
import org.bowline.rest.auth.AuthenticationFilter;
import org.bowline.rest.auth.TestAccess;
import org.bowline.rest.auth.TestRestSettings;
import org.bowline.rest.http.HttpsListener;
import org.bowline.rest.http.RestContext;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.eclipse.jetty.ee10.servlet.FilterHolder;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.ee10.servlet.ServletHolder;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A servlet that somebody else wrote, behind our filter. */
class PluginTest {
    private final Server server = new Server();
    private final ServerConnector connector = new ServerConnector(server);

    @TempDir
    Path data;

    @BeforeEach
    void start() throws Exception {
        TestIdentity identity = new TestIdentity();
        TestAccess access = new TestAccess(
                TestHost.linkable("edge-1", data, new Endpoint("tls", "192.0.2.7", 5082)),
                identity,
                TestRestSettings.provisioned(TestApi.ROLES),
                new MemoryAudit(identity.id()));
        ServletContextHandler context = new ServletContextHandler(RestContext.PATH);
        context.addFilter(
                new FilterHolder(new AuthenticationFilter(access.access, access.records)),
                "/*",
                EnumSet.of(DispatcherType.REQUEST));
        context.addServlet(new ServletHolder(new Plugin()), RestPlugin.PATH + "probe");
        connector.setHost("127.0.0.1");
        server.addConnector(connector);
        server.setHandler(context);
        server.start();
    }

    @AfterEach
    void stop() throws Exception {
        server.stop();
    }

    @Test
    void nobodyComesToItWhoIsNotSignedIn() throws Exception {
        HttpResponse<String> anonymous = ask("", "GET");

        assertThat(anonymous.statusCode()).isEqualTo(401);
        assertThat(anonymous.body()).contains("sign-in-required");
    }

    @Test
    void nobodyComesToItByAnotherSpelling() throws Exception {
        HttpResponse<String> anonymous = send("", "GET", "/%70lugins/%70robe");

        assertThat(anonymous.statusCode()).isEqualTo(401);
        assertThat(send("viewer", "GET", "/%70lugins/%70robe").body()).startsWith("viewer-token");
    }

    @Test
    void whoOnlyLooksChangesNothing() throws Exception {
        assertThat(ask("viewer", "POST").statusCode()).isEqualTo(403);
        assertThat(ask("operator", "POST").statusCode()).isEqualTo(200);
    }

    @Test
    void itLearnsByTheServletApiWhoCalls() throws Exception {
        assertThat(ask("viewer", "GET").body()).isEqualTo("viewer-token: viewer true, admin false, root false");
        assertThat(ask("admin", "GET").body()).isEqualTo("admin-token: viewer true, admin true, root false");
    }

    @Test
    void whatTheApiTellsPluginsIsWhereTheRestModuleIs() {
        assertThat(RestContext.SELECT).contains("=" + RestContext.NAME + ")");
        assertThat(RestContext.TARGET).contains("=" + HttpsListener.SERVER + ")");
        assertThat(RestPlugin.CONTEXT).isEqualTo(RestContext.SELECT);
        assertThat(RestPlugin.TARGET).isEqualTo(RestContext.TARGET);
    }

    private HttpResponse<String> ask(String role, String method) throws Exception {
        return send(role, method, RestPlugin.PATH + "probe");
    }

    private HttpResponse<String> send(String role, String method, String path) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + connector.getLocalPort() + RestContext.PATH + path);
        HttpRequest.Builder request = HttpRequest.newBuilder(uri).method(method, BodyPublishers.noBody());
        if (!role.isEmpty()) {
            request.header("Authorization", "Bearer " + TestRestSettings.token(role));
        }
        return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static final class Plugin extends HttpServlet {
        private static final long serialVersionUID = 1L;

        @Override
        protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
            response.getWriter()
                    .printf(
                            "%s: viewer %b, admin %b, root %b",
                            request.getRemoteUser(),
                            request.isUserInRole("viewer"),
                            request.isUserInRole("admin"),
                            request.isUserInRole("root"));
        }
    }
}
