package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.api.identity.Endpoint;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuthenticationFilterTest {
    private static final Pattern LENGTH = Pattern.compile("(?i)\r\nContent-Length: ([0-9]+)");

    @TempDir
    Path data;

    TestApi api;

    @BeforeEach
    void start() throws Exception {
        api = new TestApi(data);
    }

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    @Test
    void anonymousRequestsRequireSignIn() throws Exception {
        HttpResponse<String> anonymous = api.send(api.to("/hosts"));

        assertThat(TestApi.problem(anonymous)).isEqualTo("sign-in-required");
        assertThat(anonymous.headers().firstValue("WWW-Authenticate")).hasValue("Bearer realm=\"bowline\"");
    }

    @Test
    void refusesUnknownTokensAndOtherSchemes() throws Exception {
        var forged = api.to("/hosts").header("Authorization", "Bearer provisioned-root");
        var basic = api.to("/hosts").header("Authorization", "Basic YW5uOmFubg==");

        assertThat(TestApi.problem(api.send(forged))).isEqualTo("sign-in-required");
        assertThat(TestApi.problem(api.send(basic))).isEqualTo("sign-in-required");
    }

    @Test
    void sendsSecurityHeadersWithEveryResponse() throws Exception {
        for (HttpResponse<String> response : List.of(api.get("viewer", "/hosts"), api.send(api.to("/no")))) {
            assertThat(response.headers().firstValue("Content-Security-Policy").orElse(""))
                    .startsWith("default-src 'none'");
            assertThat(response.headers().firstValue("X-Content-Type-Options")).hasValue("nosniff");
            assertThat(response.headers().firstValue("Cache-Control")).hasValue("no-store");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "localhost", "[::1]", "192.0.2.7", "edge-1", "EDGE.example"})
    void acceptsItsOwnHostNames(String name) throws Exception {
        var request = api.as("viewer", "/hosts").header("Host", name + ":5080");

        assertThat(api.send(request).statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[2001:db8::7]", "[2001:DB8:0:0::7]"})
    void acceptsItsAddressInAnyNotation(String name) throws Exception {
        Endpoint long6 = new Endpoint("tls", "2001:db8:0:0:0:0:0:7", 5082);
        api.host.describe(api.host.facts().withEndpoints(List.of(long6)));

        var request = api.as("viewer", "/hosts").header("Host", name + ":5080");

        assertThat(api.send(request).statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"evil.example", "192.0.2.9", "127.0.0.1.evil.example", "edge-2"})
    void refusesAnUnknownHostNameWithAnExplanation(String name) throws Exception {
        var request = api.as("viewer", "/hosts").header("Host", name);

        HttpResponse<String> refused = api.send(request);

        assertThat(refused.statusCode()).isEqualTo(421);
        assertThat(TestApi.problem(refused)).isEqualTo("host-name-unknown");
        assertThat(TestApi.json(refused).path("detail").asString()).contains(name);
        assertThat(TestApi.json(refused).path("fix").asString()).contains("bowline.yaml");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/hosts;x=1",
                "/hosts/..;/leader",
                "/hosts/%2e%2e/leader",
                "/%2E%2E/hosts",
                "/hosts//x",
                "//hosts",
                "/hosts/%00",
                "/hosts%2fx",
                "/hosts/../leader",
                "/hosts/%5c",
                "/hosts/%252e"
            })
    void refusesAmbiguousPaths(String path) throws Exception {
        String response = raw("GET /api/v1" + path + " HTTP/1.1\r\n", "");

        assertThat(response).startsWith("HTTP/1.1 400");
        assertThat(response).contains("application/problem+json").contains("request-invalid");
    }

    @Test
    void refusesConflictingContentLengths() throws Exception {
        String response = raw("POST /api/v1/leader HTTP/1.1\r\n", "Content-Length: 2\r\nContent-Length: 3\r\n");

        assertThat(response).startsWith("HTTP/1.1 400").contains("request-invalid");
        assertThat(api.pairing.acts).isEmpty();
    }

    private String raw(String request, String headers) throws Exception {
        try (Socket socket = new Socket("127.0.0.1", api.port())) {
            OutputStream out = socket.getOutputStream();
            String all = request
                    + "Host: localhost\r\nConnection: close\r\n"
                    + headers
                    + "Authorization: Bearer provisioned-admin\r\n\r\n";
            out.write(all.getBytes(StandardCharsets.US_ASCII));
            out.flush();
            InputStream in = socket.getInputStream();
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void refusesACompressedBody() throws Exception {
        var compressed = api.as("operator", "/leader")
                .header("Content-Encoding", "gzip")
                .POST(BodyPublishers.ofByteArray(new byte[] {31, -117, 8}));

        assertThat(TestApi.problem(api.send(compressed))).isEqualTo("request-invalid");
        assertThat(api.pairing.acts).isEmpty();
    }

    @Test
    void refusesABodyThatIsTooLarge() throws Exception {
        String body = "{\"token\":\"" + "a".repeat(2_000_000) + "\"}";

        HttpResponse<String> refused = api.send("admin", "POST", "/link", body);

        assertThat(TestApi.problem(refused)).isEqualTo("request-too-large");
    }

    @Test
    void aClientThatSendsAWholeFileBeforeReadingStillReceivesTheRefusal() throws Exception {
        var upload = api.as("viewer", "/uploads/large.bin").PUT(BodyPublishers.ofByteArray(new byte[64 << 20]));

        assertThat(TestApi.problem(api.send(upload))).isEqualTo("forbidden");
    }

    @ParameterizedTest
    @ValueSource(strings = {"viewer", "nobody"})
    void aBodyThatArrivesAfterTheResponseKeepsTheConnectionOpen(String role) throws Exception {
        String request = "POST /api/v1/leader HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n"
                + "Authorization: Bearer provisioned-%s\r\n\r\n".formatted(role);
        try (Socket socket = new Socket("127.0.0.1", api.port())) {
            OutputStream out = socket.getOutputStream();
            for (int i = 0; i < 20; i++) {
                out.write(request.getBytes(StandardCharsets.US_ASCII));
                assertThat(new String(socket.getInputStream().readNBytes(8))).isEqualTo("HTTP/1.1");
                out.write("{}".getBytes(StandardCharsets.US_ASCII));
                readResponse(socket.getInputStream());
            }
        }
    }

    /** Reads the headers, and then as many bytes as Content-Length specifies. */
    private static void readResponse(InputStream in) throws IOException {
        StringBuilder headers = new StringBuilder();
        while (headers.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            assertThat(next).as("the end of %s", headers).isNotNegative();
            headers.append((char) next);
        }
        Matcher length = LENGTH.matcher(headers);
        assertThat(length.find()).as("a length in %s", headers).isTrue();
        in.readNBytes(Integer.parseInt(length.group(1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{", "[]", "null", "{\"token\":{}}", "{\"token\":\"a\",\"token\":\"b\"}", "{} x"})
    void refusesInvalidJson(String body) throws Exception {
        HttpResponse<String> refused = api.send("admin", "POST", "/link", body);

        assertThat(TestApi.problem(refused)).isEqualTo("request-invalid");
        assertThat(api.pairing.acts).isEmpty();
    }

    @Test
    void refusesDeeplyNestedJson() throws Exception {
        String deep = "{\"a\":" + "[".repeat(30_000) + "]".repeat(30_000) + "}";

        assertThat(TestApi.problem(api.send("admin", "POST", "/link", deep))).isEqualTo("request-invalid");
    }

    @Test
    void neverQuotesTheRequestBody() throws Exception {
        String body = "{\"token\":[\"hunter2\"]}";

        assertThat(api.send("admin", "POST", "/link", body).body()).doesNotContain("hunter2");
    }

    @Test
    void reportsAnUnregisteredServletAsUnavailable() throws Exception {
        HttpResponse<String> refused = api.get("viewer", UnregisteredServlet.PATH);

        assertThat(TestApi.problem(refused)).isEqualTo("starting");
        assertThat(refused.headers().firstValue("Retry-After")).hasValue("1");
    }

    @Test
    void felixStillUsesTheExpectedErrorMessage() throws Exception {
        String handler = "/org/apache/felix/http/base/internal/handler/ServletHandler.class";
        try (InputStream code = AuthenticationFilterTest.class.getResourceAsStream(handler)) {
            assertThat(new String(code.readAllBytes(), StandardCharsets.ISO_8859_1))
                    .contains("Servlet has been unregistered");
        }
    }

    @Test
    void listsTheAllowedMethods() throws Exception {
        HttpResponse<String> refused = api.send("admin", "PUT", "/leader", "");

        assertThat(TestApi.problem(refused)).isEqualTo("method-not-allowed");
        assertThat(refused.headers().firstValue("Allow")).hasValue("DELETE, GET, POST");
    }

    @Test
    void doesNotLeakTheCauseOfAnInternalError() throws Exception {
        api.pairing.breaks = Optional.of(new IllegalStateException("secret cause"));

        HttpResponse<String> failed = api.get("viewer", "/hosts");

        assertThat(TestApi.problem(failed)).isEqualTo("internal");
        assertThat(failed.body()).doesNotContain("secret cause").doesNotContain("Exception");
    }
}
