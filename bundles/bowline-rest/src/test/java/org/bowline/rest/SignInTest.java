package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bowline.rest.auth.TestRestSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignInTest {
    private static final String ANN = "{\"name\":\"ann\",\"password\":\"correct horse\"}";
    private static final String WRONG = "{\"name\":\"ann\",\"password\":\"battery staple\"}";

    @TempDir
    Path data;

    TestApi api;
    String cookie = "";
    String csrf = "";

    @BeforeEach
    void start() throws Exception {
        api = new TestApi(data);
    }

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    private HttpResponse<String> post(String path, String body) throws Exception {
        return api.send(json(path).POST(BodyPublishers.ofString(body)));
    }

    private HttpRequest.Builder json(String path) {
        return api.to(path).header("Content-Type", "application/json");
    }

    private void signIn() throws Exception {
        HttpResponse<String> response = post("/session", ANN);
        assertThat(response.statusCode()).isEqualTo(200);
        csrf = TestApi.json(response).path("csrf").asString();
        cookie = response.headers().firstValue("Set-Cookie").orElseThrow().split(";")[0];
    }

    private HttpRequest.Builder page(String path) {
        return json(path).header("Cookie", cookie).header("Sec-Fetch-Site", "same-origin");
    }

    private HttpRequest.Builder lead() {
        return page("/leader").POST(BodyPublishers.ofString("{}"));
    }

    @Test
    void setsASecureHostOnlyCookie() throws Exception {
        HttpResponse<String> response = post("/session", ANN);

        assertThat(response.headers().firstValue("Set-Cookie").orElseThrow())
                .startsWith("__Host-bowline-" + api.identity.id() + "=")
                .contains("Secure")
                .contains("HttpOnly")
                .contains("SameSite=Strict")
                .contains("Path=/")
                .doesNotContain("Domain")
                .doesNotContain("Expires");
        assertThat(TestApi.json(response).path("user").asString()).isEqualTo("ann");
        assertThat(TestApi.json(response).path("role").asString()).isEqualTo("admin");
    }

    @Test
    void staysSignedInUntilSignedOut() throws Exception {
        signIn();
        assertThat(TestApi.json(api.send(page("/session"))).path("csrf").asString())
                .isEqualTo(csrf);

        api.send(page("/session").header("X-Bowline-Csrf", csrf).DELETE());

        assertThat(TestApi.problem(api.send(page("/session")))).isEqualTo("sign-in-required");
    }

    @Test
    void changesRequireTheCsrfToken() throws Exception {
        signIn();

        assertThat(TestApi.problem(api.send(lead()))).isEqualTo("cross-site");
        assertThat(TestApi.problem(api.send(lead().header("X-Bowline-Csrf", "guess"))))
                .isEqualTo("cross-site");
        assertThat(api.pairing.acts).isEmpty();
        assertThat(api.send(lead().header("X-Bowline-Csrf", csrf)).statusCode()).isEqualTo(200);
    }

    @Test
    void refusesCrossSiteRequests() throws Exception {
        signIn();
        String own = "http://127.0.0.1:" + api.port();

        var foreign = lead().header("X-Bowline-Csrf", csrf).header("Origin", "https://evil.example");
        var opaque = lead().header("X-Bowline-Csrf", csrf).header("Origin", "null");
        var site = json("/leader")
                .header("Cookie", cookie)
                .header("X-Bowline-Csrf", csrf)
                .header("Sec-Fetch-Site", "same-site")
                .POST(BodyPublishers.ofString("{}"));

        assertThat(TestApi.problem(api.send(foreign))).isEqualTo("cross-site");
        assertThat(TestApi.problem(api.send(opaque))).isEqualTo("cross-site");
        assertThat(TestApi.problem(api.send(site))).isEqualTo("cross-site");
        assertThat(api.pairing.acts).isEmpty();
        assertThat(api.send(lead().header("X-Bowline-Csrf", csrf).header("Origin", own))
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void anotherSiteCannotSignABrowserIn() throws Exception {
        var foreign = json("/session").header("Origin", "https://evil.example").POST(BodyPublishers.ofString(ANN));

        assertThat(TestApi.problem(api.send(foreign))).isEqualTo("cross-site");
    }

    @Test
    void aSecondTabCanSignInWhileTheFirstIsSignedIn() throws Exception {
        signIn();

        var again = page("/session").POST(BodyPublishers.ofString(ANN));

        assertThat(api.send(again).statusCode()).isEqualTo(200);
    }

    @Test
    void aSessionExpiresAfterFifteenIdleMinutes() throws Exception {
        signIn();
        api.access.pass(Duration.ofMinutes(14));
        assertThat(api.send(page("/hosts")).statusCode()).isEqualTo(200);
        api.access.pass(Duration.ofMinutes(14));
        assertThat(api.send(page("/hosts")).statusCode()).isEqualTo(200);

        api.access.pass(Duration.ofMinutes(15));

        assertThat(TestApi.problem(api.send(page("/hosts")))).isEqualTo("sign-in-required");
    }

    @Test
    void backgroundRequestsDoNotExtendASession() throws Exception {
        signIn();
        api.access.pass(Duration.ofMinutes(14));
        var background = page("/hosts").header("X-Bowline-Unattended", "yes");
        assertThat(api.send(background).statusCode()).isEqualTo(200);

        api.access.pass(Duration.ofMinutes(1));

        assertThat(TestApi.problem(api.send(page("/hosts")))).isEqualTo("sign-in-required");
    }

    @Test
    void anActiveSessionExpiresAfterEightHours() throws Exception {
        signIn();
        for (int i = 0; i < 47; i++) {
            api.access.pass(Duration.ofMinutes(10));
            assertThat(api.send(page("/hosts")).statusCode()).isEqualTo(200);
        }

        api.access.pass(Duration.ofMinutes(10));

        assertThat(TestApi.problem(api.send(page("/hosts")))).isEqualTo("sign-in-required");
    }

    @Test
    void doesNotRevealWhetherAUserExists() throws Exception {
        HttpResponse<String> wrong = post("/session", WRONG);
        HttpResponse<String> unknown = post("/session", WRONG.replace("ann", "bob"));

        assertThat(TestApi.problem(wrong)).isEqualTo("sign-in-failed");
        assertThat(unknown.body()).isEqualTo(wrong.body());
        assertThat(api.access.checks).hasValue(2);
    }

    @Test
    void throttlesGuessingWithoutLockingTheUserOut() throws Exception {
        for (int i = 0; i < 5; i++) {
            assertThat(TestApi.problem(post("/session", WRONG))).isEqualTo("sign-in-failed");
        }

        HttpResponse<String> throttled = post("/session", ANN);

        assertThat(TestApi.problem(throttled)).isEqualTo("sign-in-throttled");
        assertThat(throttled.headers().firstValue("Retry-After")).hasValue("1");
        assertThat(api.access.checks).hasValue(5);
        api.access.pass(Duration.ofSeconds(1));
        assertThat(post("/session", ANN).statusCode()).isEqualTo(200);
    }

    @Test
    void slowAnonymousClientsDoNotBlockOthers() throws Exception {
        List<Socket> slow = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            slow.add(from("127.0.0." + (2 + i % 6), "{", 99));
        }

        assertThat(signInFrom("127.0.0.9", ANN)).startsWith("HTTP/1.1 200");
        assertThat(api.get("viewer", "/hosts").statusCode()).isEqualTo(200);

        for (Socket socket : slow) {
            socket.close();
        }
    }

    @Test
    void slowRequestBodiesFromOneUserDoNotBlockOthers() throws Exception {
        List<Socket> slow = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            Socket socket = new Socket("127.0.0.1", api.port());
            String head = "POST /api/v1/link HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer "
                    + TestRestSettings.token("admin")
                    + "\r\nContent-Type: application/json\r\nContent-Length: 99\r\n\r\n{";
            socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
            slow.add(socket);
        }

        byte[] received = new byte[2000];
        int length = slow.get(39).getInputStream().read(received);
        assertThat(new String(received, 0, length, StandardCharsets.UTF_8)).contains("429");
        assertThat(api.get("viewer", "/hosts").statusCode()).isEqualTo(200);
        assertThat(post("/session", ANN).statusCode()).isEqualTo(200);

        for (Socket socket : slow) {
            socket.close();
        }
    }

    @Test
    void guessingDoesNotLockOutAKnownAddress() throws Exception {
        signIn();
        for (int i = 0; i < 20; i++) {
            assertThat(signInFrom("127.0.0." + (2 + i % 4), WRONG)).contains("sign-in-failed");
        }
        assertThat(signInFrom("127.0.0.9", ANN)).contains("sign-in-throttled");

        assertThat(post("/session", ANN).statusCode()).isEqualTo(200);
    }

    private String signInFrom(String address, String body) throws Exception {
        try (Socket socket = from(address, body, body.length())) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Starts a sign-in request from another loopback address. */
    private Socket from(String address, String body, int length) throws Exception {
        Socket socket = new Socket("127.0.0.1", api.port(), InetAddress.getByName(address), 0);
        String request = "POST /api/v1/session HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n"
                + "Content-Type: application/json\r\nContent-Length: %d\r\n\r\n%s".formatted(length, body);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    @Test
    void createsATokenThatIsShownOnceAndExpires() throws Exception {
        var created = api.send("admin", "POST", "/tokens", "{\"name\":\"backup\",\"role\":\"viewer\",\"days\":1}");
        String text = TestApi.json(created).path("token").asString();
        var request = api.to("/hosts").header("Authorization", "Bearer " + text);

        assertThat(created.statusCode()).isEqualTo(201);
        assertThat(api.send(request).statusCode()).isEqualTo(200);
        assertThat(api.get("admin", "/tokens").body()).contains("backup").doesNotContain(text);
        api.access.pass(Duration.ofDays(1));
        assertThat(TestApi.problem(api.send(request))).isEqualTo("sign-in-required");
        assertThat(api.get("admin", "/tokens").body()).doesNotContain("backup");
    }

    @Test
    void tokensSurviveAClockThatWasTemporarilyAhead() throws Exception {
        String body = "{\"name\":\"backup\",\"role\":\"viewer\",\"days\":1}";
        var created = api.send("admin", "POST", "/tokens", body);
        String text = TestApi.json(created).path("token").asString();
        api.access.pass(Duration.ofDays(9));
        api.send("admin", "POST", "/tokens", body);

        api.access.pass(Duration.ofDays(-9));

        var request = api.to("/hosts").header("Authorization", "Bearer " + text);
        assertThat(api.send(request).statusCode()).isEqualTo(200);
    }

    @Test
    void revokesAToken() throws Exception {
        var created = api.send("admin", "POST", "/tokens", "{\"name\":\"ci\",\"role\":\"admin\"}");
        String text = TestApi.json(created).path("token").asString();
        String id = TestApi.json(created).path("id").asString();

        assertThat(api.send("admin", "DELETE", "/tokens/" + id, "").statusCode())
                .isEqualTo(204);

        var request = api.to("/hosts").header("Authorization", "Bearer " + text);
        assertThat(TestApi.problem(api.send(request))).isEqualTo("sign-in-required");
        assertThat(TestApi.problem(api.send("admin", "DELETE", "/tokens/" + id, "")))
                .isEqualTo("api-token-unknown");
    }

    @Test
    void refusesATokenWithAnInvalidRole() throws Exception {
        var refused = api.send("admin", "POST", "/tokens", "{\"name\":\"x\",\"role\":\"anyone\"}");

        assertThat(TestApi.problem(refused)).isEqualTo("role-unknown");
    }
}
