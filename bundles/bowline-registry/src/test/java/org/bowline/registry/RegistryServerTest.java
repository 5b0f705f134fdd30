package org.bowline.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.bowline.api.content.Digest;
import org.bowline.base.jetty.ConnectionLimiter;
import org.bowline.testkit.Fuzz;
import org.bowline.testkit.TestIdentity;
import org.bowline.testkit.TestImages;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Tests the registry on a loopback port. {@code RegistrySlowIT} covers the pull API on packaged agents. */
class RegistryServerTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final int TIMEOUT = 20_000; // ms; less than the server's idle timeout

    private final MemoryImages images = new MemoryImages();
    private final List<Socket> sockets = new ArrayList<>();
    private final ConnectionLimiter connections = RegistryServer.newLimiter();
    private final RegistryServer server = new RegistryServer(
            List.of(RegistryServer.LOOPBACK),
            0,
            new TestIdentity(),
            connections,
            new RegistryHandler(
                    images,
                    new BlobLookup(images, images.store, changed -> () -> {}, Duration.ZERO),
                    new RegistryAccess(List::of),
                    connections));

    @BeforeEach
    void start() throws Exception {
        server.start();
    }

    @AfterEach
    void stop() throws Exception {
        for (Socket socket : sockets) {
            socket.close();
        }
        server.stop();
    }

    private HttpResponse<byte[]> get(String path) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + server.port() + path);
        return HTTP.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofByteArray());
    }

    /** Follows the Link headers and returns the given field from each page. */
    private List<JsonNode> pages(String path, String field) throws Exception {
        List<JsonNode> pages = new ArrayList<>();
        for (Optional<String> next = Optional.of(path); next.isPresent(); ) {
            HttpResponse<byte[]> response = get(next.get());
            assertThat(response.statusCode()).isEqualTo(200);
            assertThat(response.body().length).isLessThanOrEqualTo(4 << 20);
            pages.add(JSON.readTree(response.body()).path(field));
            next = response.headers().firstValue("Link").map(link -> link.substring(1, link.indexOf('>')));
        }
        return pages;
    }

    private Socket connect(String source) throws IOException {
        Socket socket = new Socket(InetAddress.getByName("127.0.0.1"), server.port(), InetAddress.getByName(source), 0);
        socket.setSoTimeout(TIMEOUT);
        sockets.add(socket);
        return socket;
    }

    /** Sends a HEAD request, and returns the status. */
    private static int head(Socket socket, String target, String host) throws IOException {
        String request = "HEAD " + target + " HTTP/1.1\r\nHost: " + host + "\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
        var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
        List<String> lines = in.lines().takeWhile(line -> !line.isEmpty()).toList();
        return Integer.parseInt(lines.get(0).split(" ", -1)[1]);
    }

    @Test
    void otherArchivesCannotHideAManifestOrChangeItsType() throws Exception {
        images.addImage(List.of("quay.io/pause:older"));
        Digest pause = images.addImage(List.of("quay.io/pause:1"));
        images.redeclare(images.archives().get(1), pause, Optional.empty());
        for (Optional<String> type : List.of(Optional.of("a/index"), Optional.<String>empty())) {
            images.addImage(List.of("quay.io/pause:newer"));
            images.redeclare(images.archives().get(0), pause, type);
        }

        HttpResponse<byte[]> response = get("/v2/quay.io/pause/manifests/" + pause);

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.headers().firstValue("Content-Type")).contains(TestImages.MANIFEST);
    }

    @Test
    void aChartIsAlsoFoundUnderItsShortPath() throws Exception {
        images.addImage(List.of("bowline.local/charts/web:1"));

        assertThat(get("/v2/bowline.local/charts/web/manifests/1").statusCode()).isEqualTo(200);
        assertThat(pages("/v2/charts/web/tags/list", "tags"))
                .map(JsonNode::toString)
                .containsExactly("[\"1\"]");
        assertThat(get("/v2/charts/web/manifests/1?ns=quay.io").statusCode()).isEqualTo(404);
    }

    @Test
    void theCatalogListsEachRepositoryOnceUnderAPathThatCanBePulled() throws Exception {
        images.addImage(List.of("quay.io/app:1", "quay.io/app:2", "Hub:5000/db:1"));
        images.addImage(List.of("Example.org/web:1", "example.org/web:2"));

        assertThat(pages("/v2/_catalog?n=2", "repositories"))
                .map(JsonNode::toString)
                .containsExactly("[\"example.org/web\",\"hub_5000/db\"]", "[\"quay.io/app\"]");
        for (String path : List.of("example.org/web", "Example.org/web", "hub_5000/db")) {
            assertThat(get("/v2/" + path + "/manifests/1").statusCode()).isEqualTo(200);
        }
        assertThat(get("/v2/web/manifests/2?ns=Example.org").statusCode()).isEqualTo(200);
        assertThat(get("/v2/_catalog?n=-1").statusCode()).isEqualTo(400);
    }

    @Test
    void aPageHasAtMostAThousandTagsWhateverTheClientAsksFor() throws Exception {
        images.addImage(
                IntStream.range(0, 2001).mapToObj(i -> "quay.io/app:" + i).toList());

        for (String query : List.of("", "&n=999999999")) {
            assertThat(pages("/v2/app/tags/list?ns=quay.io" + query, "tags"))
                    .map(JsonNode::size)
                    .containsExactly(1000, 1000, 1);
        }
    }

    @Test
    void referrersWithLargeAnnotationsAreSentInPagesThatKeepTheFilter() throws Exception {
        Digest image = images.addImage(List.of("quay.io/app:1"));
        String annotations = "{\"a\":\"" + "x".repeat(1_500_000) + "\"}";
        List<String> signatures = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            signatures.add(images.addReferrer(image, "a/sig+json", annotations).value());
            images.addReferrer(image, "a/sbom", "");
        }
        String path = "/v2/quay.io/app/referrers/" + image;

        List<JsonNode> pages = pages(path + "?artifactType=a/sig%2Bjson", "manifests");

        assertThat(pages).map(JsonNode::size).containsExactly(2, 2, 1);
        assertThat(pages).flatMap(page -> page.findValuesAsString("digest")).hasSameElementsAs(signatures);
        assertThat(pages.get(2).at("/0/annotations")).isEqualTo(JSON.readTree(annotations));
        assertThat(pages(path + "?artifactType=a/sbom", "manifests"))
                .map(JsonNode::size)
                .containsExactly(5);
    }

    @Test
    void theOldestSilentConnectionIsEvictedAndAnAuthorizedOneIsNot() throws Exception {
        Socket authorized = connect("127.0.0.101");
        assertThat(head(authorized, "/v2/", "127.0.0.1")).isEqualTo(200);
        Socket oldest = connect("127.0.0.102");
        for (int i = 1; i < RegistryServer.MAX_ANONYMOUS; i++) {
            connect("127.0.0." + (101 + (i + 1) % 4));
        }

        assertThat(head(connect("127.0.0.1"), "/v2/", "127.0.0.1")).isEqualTo(200);
        assertThat(oldest.getInputStream().read()).isEqualTo(-1);
        assertThat(head(authorized, "/v2/", "127.0.0.1")).isEqualTo(200);
    }

    @Test
    void aRefusedClientLosesItsConnection() throws Exception {
        Socket socket = connect("127.0.0.1");

        assertThat(head(socket, "/v2/", "attacker.example")).isEqualTo(403);
        assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }

    @Test
    void noRequestTargetCausesAServerError() throws Exception {
        Digest image = images.addImage(List.of("quay.io/app:1"));
        images.addReferrer(image, "a/b", "{}");
        byte[][] valid = List.of(
                        "_catalog?n=1&last=a",
                        "app/tags/list?ns=quay.io&n=1",
                        "quay.io/app/manifests/1",
                        "quay.io/app/referrers/" + image + "?artifactType=a%2Fb")
                .stream()
                .map(target -> target.getBytes(StandardCharsets.US_ASCII))
                .toArray(byte[][]::new);

        for (int seed = 0; seed < 300; seed++) {
            String changed = new String(Fuzz.message(seed, valid), StandardCharsets.ISO_8859_1);
            String target = "/v2/"
                    + changed.substring(0, Math.min(4000, changed.length())).replaceAll("[^!-~]", "%ff");
            try (Socket socket = connect("127.0.0.1")) {
                assertThat(head(socket, target, "127.0.0.1")).as(target).isLessThan(500);
            }
        }
    }
}
