package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.bowline.testkit.TestImages;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests content sync on packaged agents: full disks, a power cut during a transfer, and a host that joins late. The
 * tests run in order.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ContentSlowIT {
    private static final Duration TIMEOUT = Site.TIMEOUT;
    private static final String TRANSFER = "/config/bowline.transfer";

    @TempDir
    private static Path files;

    @AutoClose
    private static Site site;

    private static Agent a;
    private static Agent b;
    private static Agent c;

    @BeforeAll
    static void start() throws Exception {
        site = TestAgents.site("content");
        a = site.start(TestAgents.agent("alpha"));
        b = site.start(TestAgents.agent("beta"));
        c = site.start(TestAgents.agent("gamma").with("store: {quota: 10MiB}"));
        site.awaitReady();
    }

    @Test
    @Order(1)
    void anUploadThatExceedsTheQuotaIsRefusedAndLeavesNothing() throws Exception {
        Path file = random("large.bin", 11 << 20);

        var known = c.rest().send("PUT", "/uploads/large.bin", BodyPublishers.ofFile(file));
        // The agent closes the connection if discarding the refused body takes 10 s. Only a GET is then retried.
        assertThat(c.rest().get("/content").path("items")).isEmpty();
        var unknown = c.rest().send("PUT", "/uploads/large.bin", withUnknownLength(file));

        assertThat(List.of(known.refusal(), unknown.refusal())).containsOnly("store-full");
        assertThat(known.body().path("detail").asString()).matches(".* needs .* free");
        assertThat(c.rest().get("/content").path("items")).isEmpty();
        Path fits = random("fits.bin", 1 << 20);
        Site.await("the space of the refused uploads is free again", TIMEOUT, () -> {
            Rest.Response response = c.rest().send("PUT", "/uploads/fits.bin", BodyPublishers.ofFile(fits));
            return response.status() < 300;
        });
        c.rest().delete("/content/" + sha256(fits));
    }

    private static java.net.http.HttpRequest.BodyPublisher withUnknownLength(Path file) {
        return BodyPublishers.ofInputStream(() -> {
            try {
                return Files.newInputStream(file);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Test
    @Order(2)
    void aFileReachesEveryHostWithItsDigest() throws Exception {
        site.linkAll();
        Path file = random("first.bin", 1 << 20);

        String digest = a.rest().upload(file, "first.bin").path("digest").asString();

        assertThat(digest).isEqualTo(sha256(file));
        site.awaitSynced();
        for (Agent agent : site.agents()) {
            assertThat(Site.digestOf(agent, digest)).isEqualTo(digest);
        }
        a.rest().upload(file, "same.bin");
        Site.await(
                "beta lists the same bytes under both names",
                TIMEOUT,
                () -> b.rest()
                        .get("/content")
                        .path("items")
                        .findValuesAsString("name")
                        .equals(List.of("first.bin", "same.bin")));
        a.rest().delete("/content/" + digest + "?name=same.bin");
    }

    /**
     * Gamma is powered off when the content is uploaded, beta is killed while fetching it, and alpha is killed last.
     */
    @Test
    @Order(3)
    void aPowerCutDuringATransferLosesNothing() throws Exception {
        List<JsonNode> groups = new ArrayList<>();
        for (Agent agent : site.agents()) {
            groups.add(Site.state(agent).path("group"));
        }
        fetchAtMost("1"); // otherwise beta could finish before it is killed
        Site.await("the limit applies on all hosts", TIMEOUT, ContentSlowIT::isLimited);

        c.kill();
        a.rest().upload(random("second.bin", 7 << 20), "second.bin");
        Site.await("beta has fetched a part", TIMEOUT, () -> heldOnDisk(b) > (2 << 20));
        b.kill();
        long kept = heldOnDisk(b);
        fetchAtMost();
        a.kill();
        for (Agent agent : site.agents()) {
            agent.start();
        }
        site.awaitReady();

        assertThat(kept).as("bytes of chunks that survive").isBetween(2L << 20, (8L << 20) - 1);
        site.awaitSynced();
        a.rest().upload(random("last.bin", 1 << 18), "last.bin");
        site.awaitSynced();
        for (int i = 0; i < groups.size(); i++) {
            Agent agent = site.agents().get(i);
            assertThat(Site.state(agent).path("group")).isEqualTo(groups.get(i));
            assertHoldsAll(agent);
        }
    }

    /** Downloads all three content items from an agent and checks their digests. */
    private static void assertHoldsAll(Agent agent) throws IOException {
        JsonNode items = agent.rest().get("/content").path("items");
        assertThat(items.findValuesAsString("name")).contains("first.bin", "second.bin", "last.bin");
        for (JsonNode item : items) {
            String digest = item.path("digest").asString();
            assertThat(Site.digestOf(agent, digest)).isEqualTo(digest);
        }
    }

    /** Limits each host's fetch rate, in MiB per second. Removes the limit if called without an argument. */
    private static void fetchAtMost(String... mib) throws IOException {
        Map<String, Object> limit = Map.of("values", Map.of("mibPerSecond", List.of(mib)));
        assertThat(a.rest().change(TRANSFER, "*", limit).status()).isEqualTo(200);
    }

    private static boolean isLimited() throws IOException {
        List<String> states = a.rest().get(TRANSFER).path("hosts").findValuesAsString("state");
        return states.equals(List.of("applied", "applied", "applied"));
    }

    @Test
    @Order(4)
    void aHostThatJoinsLateReceivesEverything() throws Exception {
        Agent d = site.start(TestAgents.agent("delta")).awaitReady();
        site.link(d);
        site.awaitSynced();

        assertHoldsAll(d);
    }

    @Test
    @Order(5)
    void invalidRequestsAreRefusedAndChangeNothing() throws Exception {
        int before = a.rest().get("/content").required("total").asInt();
        String unknown = "sha256:" + "0".repeat(64);

        assertThat(code("GET", "/content/" + unknown)).isEqualTo("content-unknown");
        assertThat(code("GET", "/content/sha256:xyz")).isEqualTo("content-digest-invalid");
        assertThat(a.rest()
                        .send("PUT", "/uploads/t.bin?digest=" + unknown, body())
                        .refusal())
                .isEqualTo("checksum-mismatch");
        RawHttps.sendHalf(a, "/api/v1/uploads/half.bin", 1_000_000, new byte[1000]);
        Site.await(
                "the partial upload is kept",
                TIMEOUT,
                () -> a.rest().get("/uploads").at("/items/0/offset").asInt() == 1000);
        assertThat(a.rest().get("/content").required("total").asInt()).isEqualTo(before);
        a.rest().delete("/uploads/" + a.rest().get("/uploads").at("/items/0/id").asString());
        assertThat(a.rest().get("/uploads").path("items")).isEmpty();
    }

    @Test
    @Order(6)
    void aFullStoreStopsOneHostUntilThereIsSpace() throws Exception {
        Path file = random("third.bin", 3 << 20);

        JsonNode taken = a.rest().upload(file, "third.bin");

        assertThat(taken.path("noSpaceOn").findValuesAsString("name")).containsExactly("gamma");
        String digest = taken.path("digest").asString();

        Site.await("beta has the change", TIMEOUT, () -> Site.synced(Site.row(a, "beta")));
        assertThat(Site.digestOf(b, digest)).isEqualTo(digest);
        Site.await("gamma reports the space it needs", TIMEOUT, () -> {
            JsonNode cell = Site.row(a, "gamma").path("content");
            return cell.path("state").asString().equals("not-synced")
                    && cell.path("reason").asString().contains("MiB needed");
        });
        for (JsonNode item : a.rest().get("/content").path("items")) {
            if (item.path("name").asString().equals("second.bin")) {
                a.rest().delete("/content/" + item.path("digest").asString());
            }
        }
        site.awaitSynced();
        assertThat(Site.digestOf(c, digest)).isEqualTo(digest);
    }

    @Test
    @Order(7)
    void anInvalidProviderIsRejectedByTheUpload() throws Exception {
        byte[] provider = TestImages.tar(Map.of("provider.yaml", "name: x".getBytes(StandardCharsets.US_ASCII)));

        Rest.Response response = a.rest().send("PUT", "/uploads/bad.tar", BodyPublishers.ofByteArray(provider));

        assertThat(response.refusal()).isEqualTo("provider-invalid");
        assertThat(a.rest().get("/content").findValuesAsString("name")).doesNotContain("bad.tar");
    }

    private static java.net.http.HttpRequest.BodyPublisher body() {
        return BodyPublishers.ofString("some bytes");
    }

    private static String code(String method, String path) throws IOException {
        return a.rest().send(method, path, BodyPublishers.noBody()).refusal();
    }

    private static long heldOnDisk(Agent agent) throws IOException {
        long bytes = 0;
        Path chunks = agent.base().resolve("data/store/packs");
        if (Files.exists(chunks)) {
            try (var all = Files.walk(chunks, 2)) {
                bytes = all.mapToLong(path -> path.toFile().length()).sum();
            } catch (UncheckedIOException e) {
                return 0; // a file was deleted concurrently; the caller retries
            }
        }
        return bytes;
    }

    private static String sha256(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return Site.sha256(in);
        }
    }

    private static Path random(String name, int size) throws IOException {
        return RandomFile.write(files.resolve(name), size, new Random(name.hashCode()));
    }
}
