package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import tools.jackson.databind.JsonNode;

/** Tests users, API tokens and the site certificate on two packaged agents that start without users. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UsersSlowIT {
    private static final String FIRST = "the first password";
    private static final String SECOND = "the second password";
    private static final Path PEM =
            Path.of("../bundles/bowline-rest/src/test/resources/certificates").toAbsolutePath();
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @AutoClose
    private static Site site;

    private static Agent alpha;
    private static Agent beta;

    /** Simulates a browser, which stores cookies by host name regardless of the port. */
    private static final class Visitor {
        final HttpClient client = HttpClient.newBuilder()
                .sslContext(Rest.trusting())
                .version(HttpClient.Version.HTTP_1_1)
                .cookieHandler(new CookieManager())
                .build();

        static HttpRequest.Builder to(Agent agent) {
            return HttpRequest.newBuilder(URI.create(agent.url() + "/api/v1/session"))
                    .timeout(TIMEOUT);
        }

        static HttpRequest signInRequest(Agent agent, String name, String password) throws IOException {
            return to(agent)
                    .POST(Rest.json(Map.of("name", name, "password", password)))
                    .build();
        }

        int signIn(Agent agent, String name, String password) throws IOException {
            return status(signInRequest(agent, name, password));
        }

        boolean isSignedIn(Agent agent) throws IOException {
            return status(to(agent).build()) == 200;
        }

        int status(HttpRequest request) {
            return client.sendAsync(request, BodyHandlers.discarding()).join().statusCode();
        }
    }

    @BeforeAll
    static void start() throws Exception {
        site = TestAgents.linked("users", "alpha", "beta");
        alpha = site.agent("alpha");
        beta = site.agent("beta");
    }

    private static String run(Agent agent, String input, String... command) throws Exception {
        Shell.Outcome outcome = Shell.run(agent, input, command);
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        return outcome.output();
    }

    private static List<String> users(Agent agent) throws IOException {
        return agent.rest().get("/users").findValuesAsString("name");
    }

    @Test
    @Order(1)
    void aUserOfTheGroupSignsInOnBothHostsUnderOneName() throws Exception {
        run(alpha, FIRST, "user:add", "ann", "--role", "admin", "--site");
        run(alpha, FIRST + "\n", "user:add", "bob", "--site");
        Site.await("the users on beta", TIMEOUT, () -> users(beta).size() == 2);
        assertThat(beta.rest().get("/setup").path("needed").asBoolean(true)).isFalse();

        Visitor bob = new Visitor();
        assertThat(bob.signIn(alpha, "bob", FIRST)).isEqualTo(200);
        assertThat(bob.isSignedIn(beta)).isFalse();
        assertThat(bob.signIn(beta, "bob", FIRST)).isEqualTo(200);
        assertThat(bob.isSignedIn(alpha)).isTrue();

        run(
                alpha,
                "",
                "user:sessions",
                "--revoke",
                run(alpha, "", "user:sessions", "--no-format", "-c", "id").strip());
        assertThat(bob.isSignedIn(alpha)).isFalse();
        assertThat(bob.isSignedIn(beta)).isTrue();

        run(alpha, "", "user:configure", "bob", "--role", "operator");
        Site.await("bob signed out on beta", TIMEOUT, () -> !bob.isSignedIn(beta));
    }

    @Test
    @Order(2)
    void rootResetsAPasswordOnTheLeader() throws Exception {
        Shell.Outcome onFollower = Shell.run(beta, SECOND, "user:configure", "--reset-password", "ann");
        assertThat(onFollower.exitCode()).isEqualTo(5);
        assertThat(onFollower.errors()).contains(alpha.url(), "user:add");
        assertThat(Shell.run(alpha, "", "user:remove", "ann", "-y").errors()).contains("admin is required");
        Visitor ann = new Visitor();
        assertThat(ann.signIn(beta, "ann", FIRST)).isEqualTo(200);

        run(alpha, SECOND, "user:configure --reset-password");

        Site.await("ann signed out on beta", TIMEOUT, () -> !ann.isSignedIn(beta));
        assertThat(ann.signIn(beta, "ann", FIRST)).isEqualTo(401);
        assertThat(ann.signIn(beta, "ann", SECOND)).isEqualTo(200);
    }

    @Test
    @Order(3)
    void someOfTwoHundredConcurrentSignInsSucceedAndNoneHangs() throws Exception {
        HttpClient client = new Visitor().client;
        int before = alpha.rest().get("/sessions").path("items").size();
        HttpRequest signIn = Visitor.signInRequest(alpha, "bob", FIRST);
        Supplier<CompletableFuture<Integer>> attempt = () -> client.sendAsync(signIn, BodyHandlers.discarding())
                .thenApply(HttpResponse::statusCode)
                .exceptionally(UsersSlowIT::closed);

        List<CompletableFuture<Integer>> sent =
                Stream.generate(attempt).limit(200).toList();

        List<Integer> answers = sent.stream().map(CompletableFuture::join).toList();
        assertThat(answers).isSubsetOf(200, 429, 0).contains(200);
        assertThat(alpha.rest().get("/sessions").path("items").size() - before)
                .isGreaterThanOrEqualTo(Collections.frequency(answers, 200));
        Site.await("a sign-in afterwards", TIMEOUT, () -> attempt.get().join() == 200);
    }

    /**
     * Each address may have up to 100 unauthenticated connections; additional ones are closed. Requests must never
     * hang.
     */
    private static int closed(Throwable failure) {
        assertThat(failure.getCause()).isInstanceOf(IOException.class).isNotInstanceOf(HttpTimeoutException.class);
        return 0;
    }

    @Test
    @Order(4)
    void aTokenCreatedInTheShellWorksUntilItIsRevoked() throws Exception {
        Rest script = new Rest(
                beta.url(),
                run(beta, "", "api-token:create", "backup", "--days", "2").strip());
        assertThat(script.get("/session").path("role").asString()).isEqualTo("viewer");

        String[] rows =
                run(beta, "", "api-token:list", "--no-format", "-c", "id").split("\n");
        run(beta, "", "api-token:revoke", rows[rows.length - 1]);

        assertThat(script.send("GET", "/hosts", BodyPublishers.noBody()).status())
                .isEqualTo(401);
    }

    @Test
    @Order(4)
    void plainHttpIsRedirectedToHttps() throws Exception {
        String url = beta.url().replace("127.0.0.1", "localhost") + "/api/v1/health";
        HttpRequest plain = HttpRequest.newBuilder(URI.create(url.replace("https:", "http:")))
                .build();

        var response = new Visitor().client.send(plain, HttpResponse.BodyHandlers.discarding());

        assertThat(response.statusCode()).isEqualTo(307);
        assertThat(response.headers().firstValue("Location")).hasValue(url);
    }

    @Test
    @Order(5)
    void theSitesCertificateIsInstalledAndRenewedWithoutARestart() throws Exception {
        Visitor ann = new Visitor();
        assertThat(ann.signIn(beta, "ann", SECOND)).isEqualTo(200);
        assertThat(askAs("edge.site.test")).startsWith("HTTP/1.1 421");

        run(beta, "", "site:certificate", PEM + "/edge.crt", PEM + "/ca.crt", PEM + "/edge.key");
        assertThat(servedBy(beta)).isEqualTo("CN=edge");
        assertThat(askAs("edge.site.test")).startsWith("HTTP/1.1 200");
        assertThat(askAs("beta.hosts.site.test")).startsWith("HTTP/1.1 200");
        assertThat(askAs("other.site.test")).startsWith("HTTP/1.1 421");

        String wrong = Files.readString(PEM.resolve("renewed.crt")) + Files.readString(PEM.resolve("edge.key"));
        Shell.Outcome refused = Shell.run(beta, wrong, "site:certificate", "--stdin");
        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.errors()).contains("private key cannot be used");
        assertThat(servedBy(beta)).isEqualTo("CN=edge");

        Path tls = Files.createDirectory(beta.base().resolve("etc/tls"));
        Files.copy(PEM.resolve("renewed.crt"), tls.resolve("cert.pem"));
        Files.copy(PEM.resolve("renewed.key"), tls.resolve("key.pem"));
        Site.await("the renewed certificate", TIMEOUT, () -> servedBy(beta).equals("CN=renewed"));
        assertThat(ann.isSignedIn(beta)).isTrue();
    }

    private static SSLSocket connect(Agent agent) throws IOException {
        return (SSLSocket) Rest.trusting()
                .getSocketFactory()
                .createSocket(agent.files().ip(), agent.files().ui());
    }

    private static String servedBy(Agent agent) throws IOException {
        try (SSLSocket socket = connect(agent)) {
            return socket.getSession().getPeerPrincipal().getName();
        }
    }

    private static String askAs(String name) throws IOException {
        try (SSLSocket socket = connect(beta)) {
            String request = "GET /api/v1/setup HTTP/1.1\r\nHost: " + name + "\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    @Order(6)
    void noPasswordAndNoHashIsShownOrLogged() throws Exception {
        String audit = run(alpha, "", "diag:audit", "-o", "json");
        assertThat(audit).contains("user.add", "user.reset", "user.role", "session.end");

        for (String text : List.of(
                audit,
                run(alpha, "", "user:list", "-o", "json"),
                run(alpha, "", "setting:get", "-o", "json"),
                Site.state(beta).toString(),
                Files.readString(alpha.base().resolve("log/bowline.log")))) {
            assertThat(text).doesNotContain(FIRST, SECOND, "argon2");
        }
    }

    /** Must run after the test that reads the audit log, because this test fills the log with refusals. */
    @Test
    @Order(7)
    void everyRouteRefusesALowerRoleAndAClientWithoutAToken() throws Exception {
        Map<String, String> lowerRoles = Map.of(
                "metrics",
                "pull",
                "viewer",
                "metrics",
                "operator",
                "viewer",
                "deployer",
                "operator",
                "admin",
                "deployer");
        Map<String, Rest> tooLow = new HashMap<>();
        for (var roles : lowerRoles.entrySet()) {
            String token = run(alpha, "", "api-token:create", "below-" + roles.getKey(), "--role", roles.getValue());
            tooLow.put(roles.getKey(), new Rest(alpha.url(), token.strip()));
        }
        Rest anonymous = new Rest(alpha.url(), "");
        JsonNode paths = alpha.rest().get("/openapi.json").path("paths");
        assertThat(paths.propertyNames())
                .contains("/backups/host", "/host/reboot", "/join-tokens", "/registry", "/metrics");

        for (var path : paths.properties()) {
            String url = path.getKey().replaceAll("\\{\\w+}", "x");
            for (var operation : path.getValue().properties()) {
                String method = operation.getKey().toUpperCase(Locale.ROOT);
                String role = operation.getValue().required("x-bowline-role").asString();
                if (!role.equals("anyone")) {
                    assertThat(anonymous
                                    .send(method, url, BodyPublishers.noBody())
                                    .status())
                            .as("%s %s without a token", method, url)
                            .isEqualTo(401);
                    assertThat(tooLow.get(role)
                                    .send(method, url, BodyPublishers.noBody())
                                    .status())
                            .as("%s %s below %s", method, url, role)
                            .isEqualTo(403);
                }
            }
        }
    }

    @Test
    @Order(8)
    void aHostLetsUsersInWithoutItsLeaderAndKeepsTheAdminWhenItIsUnlinked() throws Exception {
        alpha.kill();
        beta.kill();
        beta.start().awaitReady();
        assertThat(new Visitor().signIn(beta, "bob", FIRST)).isEqualTo(200);
        assertThat(servedBy(beta)).isEqualTo("CN=renewed");

        beta.rest().delete("/link");

        Site.await("only the admin left", TIMEOUT, () -> users(beta).equals(List.of("ann")));
        assertThat(beta.rest().get("/users").findValuesAsString("scope")).containsExactly("host");
        assertThat(new Visitor().signIn(beta, "ann", SECOND)).isEqualTo(200);
        assertThat(beta.base().resolve("data/ui/setup-code")).doesNotExist();
    }
}
