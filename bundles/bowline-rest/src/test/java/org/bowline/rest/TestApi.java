package org.bowline.rest;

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
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.bowline.api.audit.Audit;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.rest.auth.AuthenticationFilter;
import org.bowline.rest.auth.CertificateRoutes;
import org.bowline.rest.auth.SessionRoutes;
import org.bowline.rest.auth.SetupRoutes;
import org.bowline.rest.auth.TestAccess;
import org.bowline.rest.auth.TestRestSettings;
import org.bowline.rest.auth.UsersRoutes;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.HttpsListener;
import org.bowline.rest.http.JettyTuning;
import org.bowline.rest.http.RestContext;
import org.bowline.rest.http.RestSettings;
import org.bowline.rest.http.RouteTable;
import org.bowline.spi.rest.ApiJson;
import org.bowline.spi.rest.EventSource;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.bowline.testkit.FakeClusters;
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
import tools.jackson.databind.JsonNode;

/** Runs this module in a real Jetty on a loopback port, with in-memory fakes for all other modules. */
public final class TestApi implements AutoCloseable {
    /** One API token is provisioned for each of these roles. */
    static final String[] ROLES = {"metrics", "pull", "viewer", "operator", "deployer", "admin"};

    final FakePairing pairing = new FakePairing();
    final FakeContent content = new FakeContent();
    final FakeUpdates updates = new FakeUpdates();
    final FakeClusters clusters = new FakeClusters();
    final FakeOperations operations = new FakeOperations();
    final OperationsRoutes work = new OperationsRoutes();
    final MemorySettings config = new MemorySettings();
    final FakeTransports transports = new FakeTransports();
    final TestIdentity identity = new TestIdentity();
    final HealthRoutes modules = new HealthRoutes();
    final AtomicLong nanos = new AtomicLong(); // the hub's clock
    final EventHub hub;
    final MemoryAudit audit = new MemoryAudit(identity.id());
    final Set<HostId> unreadable = ConcurrentHashMap.newKeySet();
    final TestAccess access;
    final SetAsideGroup group;
    final TestHost host;
    final List<Routes> services;
    final RouteTable table = new RouteTable(this::installedPaths);
    final ApiServlet servlet = new ApiServlet(table);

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
        hub = new EventHub(nanos::get, pace);
        host = TestHost.linkable("edge-1", data, new Endpoint("tls", "192.0.2.7", 5082));
        access = new TestAccess(host, identity, settings, audit);
        modules.pairing = pairing;
        modules.catalog = content;
        group = new SetAsideGroup(memory());
        modules.group = group.group;
        servlet.group = group.group;
        work.providers = List.of(new FakeOperations(), operations);
        connector.setHost("127.0.0.1");
        connector.setAcceptedSendBufferSize(64 << 10); // a larger buffer would hide slow clients
        server.addConnector(connector);
        ServletContextHandler context = new ServletContextHandler(RestContext.PATH);
        FilterHolder filter = new FilterHolder(new AuthenticationFilter(access.access, access.records));
        filter.setAsyncSupported(true);
        context.addFilter(filter, "/*", EnumSet.of(DispatcherType.REQUEST));
        services = services();
        services.forEach(this::add);
        Contract.describe(table.routes());
        ServletHolder holder = new ServletHolder(servlet);
        holder.setAsyncSupported(true);
        context.addServlet(holder, "/*");
        context.addServlet(new ServletHolder(new UnregisteredServlet()), UnregisteredServlet.PATH);
        server.setHandler(context);
        server.start();
        new JettyTuning().createConnector(server).start();
    }

    /** Registers a service with the whiteboards, as Declarative Services would. */
    void add(Object service) {
        if (service instanceof Routes routes) {
            table.add(routes);
        }
        if (service instanceof EventSource source) {
            hub.addSource(source);
        }
    }

    void remove(Routes service) {
        table.remove(service);
        if (service instanceof EventSource source) {
            hub.removeSource(source);
        }
    }

    <T> T service(Class<T> type) {
        return services.stream()
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }

    private Stream<String> installedPaths() {
        return services.stream()
                .flatMap(service -> Stream.of(
                        service.getClass().getAnnotation(RoutePaths.class).value()));
    }

    private MemoryGroup memory() {
        Member member = new Member(identity.id(), "key", host.facts(), 1);
        return new MemoryGroup(new MemoryGroup.World(), member);
    }

    private List<Routes> services() {
        List<Routes> all = new ArrayList<>();
        all.add(new SetAsideRoutes(group.group, access.records));
        all.add(new AuditRoutes(auditWithFailures(), identity));
        all.add(new ClusterRoutes(clusters));
        all.add(new ConfigRoutes(config));
        all.add(new ContentRoutes(content, content));
        all.add(new DiagnosticsRoutes(group.group));
        all.add(new EventsRoutes(hub));
        all.add(modules);
        all.add(new HostsRoutes(pairing, modules));
        all.add(new ImagesRoutes(new FakeImages()));
        all.add(new ShellRoutes((in, out, user, account, role, source) -> {
            in.transferTo(out);
            return Optional.empty();
        }));
        all.add(new LeaderRoutes(pairing));
        all.add(new LinkRoutes(pairing));
        all.add(work);
        all.add(new TransportRoutes(transports, access.records));
        all.add(new UpdatesRoutes(updates));
        all.add(new UploadsRoutes(content, content, access.records));
        all.add(new SessionRoutes(access.access, access.records));
        all.add(new SetupRoutes(access.access, identity, access.records, access.banner));

        all.add(new CertificateRoutes(access.certificate));
        all.add(new UsersRoutes(access.accounts));
        return all;
    }

    /** Wraps the audit log so that verification fails for the hosts in {@code unreadable}. */
    private Audit auditWithFailures() {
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

    /** Starts a request with the API token of the given role. */
    HttpRequest.Builder as(String role, String path) {
        return to(path).header("Authorization", "Bearer " + TestRestSettings.token(role));
    }

    /** Sends a request and validates the response against the OpenAPI document. */
    HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        var response = sendUnchecked(request);
        Contract.check(response);
        return response;
    }

    /** Sends a request without validation, for routes that a test has added. */
    HttpResponse<String> sendUnchecked(HttpRequest.Builder request) throws Exception {
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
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
        return ApiJson.MAPPER.readTree(response.body());
    }

    /** Returns the refusal code, such as {@code sign-in-required}. */
    static String problem(HttpResponse<String> response) throws IOException {
        JsonNode problem = json(response);
        if (problem.path("status").asInt() != response.statusCode()) {
            throw new AssertionError("status differs: " + response.body());
        }
        return problem.path("type").asString().replace("urn:bowline:problem:", "");
    }

    @Override
    public void close() throws Exception {
        hub.stop();
        server.stop();
    }
}
