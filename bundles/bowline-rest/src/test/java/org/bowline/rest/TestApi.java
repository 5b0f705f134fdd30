package org.bowline.rest;

import com.fasterxml.jackson.databind.JsonNode;
import jakarta.servlet.DispatcherType;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.bowline.api.audit.Audit;
import org.bowline.api.content.ContentTraffic;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.monitoring.Alerts;
import org.bowline.api.monitoring.HealthChecks;
import org.bowline.rest.auth.AuthenticationFilter;
import org.bowline.rest.auth.CertificateServlet;
import org.bowline.rest.auth.SessionServlet;
import org.bowline.rest.auth.SetupServlet;
import org.bowline.rest.auth.TestAccess;
import org.bowline.rest.auth.TestRestSettings;
import org.bowline.rest.auth.TokensServlet;
import org.bowline.rest.auth.UsersServlet;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.HttpsListener;
import org.bowline.rest.http.JettyTuning;
import org.bowline.rest.http.RestContext;
import org.bowline.rest.http.RestJson;
import org.bowline.rest.http.RestServlet;
import org.bowline.rest.http.RestSettings;
import org.bowline.testkit.FakeBackups;
import org.bowline.testkit.FakeClusters;
import org.bowline.testkit.FakeDiagnostics;
import org.bowline.testkit.FakeOperations;
import org.bowline.testkit.FakeTransports;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemorySettings;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.eclipse.jetty.ee10.servlet.FilterHolder;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.ee10.servlet.ServletHolder;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** The whole module in a real Jetty on a loopback port, above modules in memory. */
public final class TestApi implements AutoCloseable {
    /** The API tokens provisioned on it: one for each role. */
    static final String[] ROLES = {"metrics", "pull", "viewer", "operator", "deployer", "admin"};

    final FakePairing pairing = new FakePairing();
    final FakeContent content = new FakeContent();
    final FakeUpdates updates = new FakeUpdates();
    final FakeClusters clusters = new FakeClusters();
    final FakeOperations operations = new FakeOperations();
    final OperationsServlet work = new OperationsServlet();
    final MemorySettings config = new MemorySettings();
    final FakeTransports transports = new FakeTransports();
    final TestIdentity identity = new TestIdentity();
    final ModuleServices modules = new ModuleServices();
    final AtomicLong nanos = new AtomicLong(); // the hub's clock
    final EventHub hub;
    final MemoryAudit audit = new MemoryAudit(identity.id());
    final Set<HostId> unreadable = ConcurrentHashMap.newKeySet();
    final TestAccess access;
    final SetAsideGroup group;
    final TestHost host;
    final HostsServlet hosts = new HostsServlet(pairing, modules);

    private final Server server = new Server(new QueuedThreadPool(HttpsListener.MAX_THREADS));
    private final ServerConnector connector = new ServerConnector(server);
    private final HttpClient client = HttpClient.newHttpClient();

    TestApi(Path data) throws Exception {
        this(data, TestRestSettings.provisioned(ROLES));
    }

    TestApi(Path data, RestSettings settings) throws Exception {
        this(data, settings, Duration.ofMillis(250));
    }

    TestApi(Path data, RestSettings settings, Duration pace) throws Exception {
        hub = new EventHub(modules, nanos::get, pace);
        host = TestHost.linkable("edge-1", data, new Endpoint("tls", "192.0.2.7", 5082));
        access = new TestAccess(host, identity, settings, audit);
        modules.pairing = pairing;
        modules.catalog = content;
        modules.store = content;
        modules.traffic = new FixedTraffic(700, 90);
        group = new SetAsideGroup(memory());
        modules.group = group.group;
        modules.updates = updates;
        modules.clusters = clusters;
        modules.settings = config;
        modules.health = tags -> List.of(new HealthChecks.CheckResult("clock", List.of("system"), true, "", ""));
        work.providers = List.of(new FakeOperations(), operations, new FakeOperations());
        connector.setHost("127.0.0.1");
        connector.setAcceptedSendBufferSize(64 << 10); // else it hides who is slow to read
        server.addConnector(connector);
        ServletContextHandler context = new ServletContextHandler(RestContext.PATH);
        FilterHolder filter = new FilterHolder(new AuthenticationFilter(access.access, access.records));
        filter.setAsyncSupported(true);
        context.addFilter(filter, "/*", EnumSet.of(DispatcherType.REQUEST));
        for (ApiServlet servlet : servlets()) {
            ServletHolder holder = new ServletHolder(servlet);
            RestServlet properties = servlet.getClass().getAnnotation(RestServlet.class);
            holder.setAsyncSupported(properties.servlet_asyncSupported());
            for (String pattern : properties.servlet_pattern()) {
                context.addServlet(holder, pattern);
            }
        }
        context.addServlet(new ServletHolder(new UnregisteredServlet()), UnregisteredServlet.PATH);
        server.setHandler(context);
        server.start();
        new JettyTuning().createConnector(server).start();
    }

    private record FixedTraffic(long received, long sent) implements ContentTraffic {}

    private MemoryGroup memory() {
        Member member = new Member(identity.id(), "key", host.facts(), 1);
        return new MemoryGroup(new MemoryGroup.World(), member);
    }

    /** Every servlet there is. */
    List<ApiServlet> servlets() {
        List<ApiServlet> all = new ArrayList<>();
        all.add(new SetAsideServlet(group.group, access.records));
        all.add(new AuditServlet(asked(), identity));
        all.add(new AlertsServlet(actor -> List.of(new Alerts.Delivery("webhook", true, ""))));
        all.add(new UnavailableServlet());
        all.add(new ClusterServlet(clusters));
        all.add(new ConfigServlet(config));
        all.add(new ContentServlet(content, content));
        all.add(new DiagnosticsServlet(group.group));
        all.add(new BackupServlet(new FakeBackups()));
        all.add(new SupportServlet(new FakeDiagnostics(), identity));
        all.add(new EventsServlet(hub));
        all.add(new HealthServlet(modules));
        all.add(new MetricsServlet(modules));
        all.add(hosts);
        all.add(new ImagesServlet(new FakeImages()));
        all.add(new PowerServlet(new FakePower()));
        all.add(new RegistryServlet(new FakeImages()));
        all.add(new JoinTokensServlet(new FakeJoinTokens()));
        all.add(new ShellServlet((in, out, user, source) -> in.transferTo(out)));
        all.add(new LeaderServlet(pairing));
        all.add(new LinkServlet(pairing));
        all.add(work);
        all.add(new TransportServlet(transports, access.records));
        all.add(new UpdatesServlet(updates));
        all.add(new UploadsServlet(content, content, access.records));
        all.add(new SessionServlet(access.access, access.records));
        all.add(new SetupServlet(access.access, identity, access.records, access.banner));
        all.add(new TokensServlet(access.accounts));
        all.add(new CertificateServlet(access.certificate));
        all.add(new UsersServlet(access.accounts));
        return all;
    }

    /** The audit, but for the hosts whose logs cannot be read. */
    private Audit asked() {
        return (Audit) Proxy.newProxyInstance(
                Audit.class.getClassLoader(), new Class<?>[] {Audit.class}, (self, method, args) -> {
                    if (method.getName().equals("verify") && unreadable.contains(args[0])) {
                        throw new IOException("no route to host");
                    }
                    return method.invoke(audit, args);
                });
    }

    int port() {
        return connector.getLocalPort();
    }

    HttpRequest.Builder to(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + RestContext.PATH + path));
    }

    /** With the API token of that role. */
    HttpRequest.Builder as(String role, String path) {
        return to(path).header("Authorization", "Bearer " + TestRestSettings.token(role));
    }

    /** Every answer is held against openapi.yaml. */
    HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        var answer = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        Contract.check(answer);
        return answer;
    }

    HttpResponse<String> get(String role, String path) throws Exception {
        return send(as(role, path));
    }

    HttpResponse<String> send(String role, String method, String path, String body) throws Exception {
        return send(as(role, path)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body)));
    }

    static JsonNode json(HttpResponse<String> response) throws IOException {
        return RestJson.mapper().readTree(response.body());
    }

    /** The named cause, such as {@code sign-in-required}. */
    static String problem(HttpResponse<String> response) throws IOException {
        JsonNode problem = json(response);
        if (problem.path("status").asInt() != response.statusCode()) {
            throw new AssertionError("status differs: " + response.body());
        }
        return problem.path("type").asText().replace("urn:bowline:problem:", "");
    }

    @Override
    public void close() throws Exception {
        hub.stop();
        server.stop();
    }
}
