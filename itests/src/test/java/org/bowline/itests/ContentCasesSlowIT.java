package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.FutureTask;
import org.bowline.base.archive.TarHeader;
import org.bowline.base.json.Json;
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
 * Tests a folder of a thousand files, and an archive that crashes its parser, on packaged agents. The tests run in
 * order.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ContentCasesSlowIT {
    private static final Duration TIMEOUT = Site.TIMEOUT;

    @TempDir
    private static Path files;

    @AutoClose
    private static Site site;

    private static Agent a;
    private static Agent b;

    @BeforeAll
    static void start() throws Exception {
        site = TestAgents.site("content-cases");
        a = site.start(TestAgents.agent("alpha"));
        b = site.start(TestAgents.agent("beta"));
        site.awaitReady();
        site.linkAll();
        Path other = Files.writeString(files.resolve("other.txt"), "outside the folder");
        a.rest().upload(other, "other.txt");
    }

    @Test
    @Order(1)
    void aThousandSmallFilesReachEveryHostInOneOperation() throws Exception {
        ByteArrayOutputStream tar = new ByteArrayOutputStream();
        for (int i = 0; i < 1000; i++) {
            byte[] bytes = ("file " + i).getBytes(StandardCharsets.US_ASCII);
            tar.writeBytes(TarHeader.of("maps/" + i, bytes.length));
            tar.writeBytes(Arrays.copyOf(bytes, TarHeader.BLOCK));
        }
        int before = a.rest().get("/content").required("total").asInt();
        assertThat(unpack(tar).refusal()).as("truncated archive").isEqualTo("archive-invalid");
        assertThat(a.rest().get("/content").required("total").asInt()).isEqualTo(before);
        tar.writeBytes(new byte[2 * TarHeader.BLOCK]);

        JsonNode items = unpack(tar).body().path("items");

        assertThat(items).hasSize(1000);
        site.awaitSynced();
        String last = items.get(999).path("digest").asString();
        assertThat(Site.digestOf(b, last)).isEqualTo(last);
        assertThat(b.rest().get("/content").required("total").asInt()).isEqualTo(before + 1000);
    }

    @Test
    @Order(2)
    void aFolderIsRemovedFromEveryHostInOneOperation() throws Exception {
        int before = a.rest().get("/content").required("total").asInt();
        assertThat(code("DELETE", "/content")).isEqualTo("request-invalid");
        assertThat(code("DELETE", "/content?folder=map")).isEqualTo("content-unknown");

        a.rest().delete("/content?folder=maps");

        assertThat(a.rest().get("/content").required("total").asInt()).isEqualTo(before - 1000);
        assertThat(a.rest().get("/audit").findValuesAsString("subject")).containsOnlyOnce("maps/");
        for (Agent agent : site.agents()) {
            File references = agent.base().resolve("data/store/refs").toFile();
            Site.await(
                    agent.name() + " has removed the folder", TIMEOUT, () -> references.list().length == before - 1000);
        }
    }

    /** The archive's manifest is replaced with a named pipe, which blocks the parser until the JVM aborts. */
    @Test
    @Order(3)
    void contentThatWasBeingParsedDuringACrashIsQuarantinedAndCanBeRemoved() throws Exception {
        TestImages images = new TestImages();
        images.list("app:1", images.image("amd64", TestImages.layer(100, 1)));
        Path archive = Files.write(files.resolve("app.tar"), images.tar());
        String digest = a.rest().upload(archive, "app.tar").path("digest").asString();
        String hex = digest.substring("sha256:".length());
        Path store = b.base().resolve("data/store");
        Site.await("beta has the archive", TIMEOUT, () -> Files.exists(store.resolve("refs/" + hex)));
        Path manifest = store.resolve("objects")
                .resolve(Json.MAPPER
                        .readTree(store.resolve("refs/" + hex).toFile())
                        .at("/item/manifest")
                        .asString()
                        .substring("sha256:".length()));
        byte[] original = Files.readAllBytes(manifest);
        ExternalProgram.run("sh", "-c", "mkfifo \"$0.pipe\" && mv \"$0.pipe\" \"$0\"", manifest.toString());
        new Thread(new FutureTask<>(() -> b.rest().get("/images/" + digest))).start(); // blocks until the crash
        Site.await("beta parses the archive", TIMEOUT, () -> Files.exists(store.resolve("parsing/" + hex)));

        ExternalProgram.run("sh", "-c", "kill -ABRT " + b.pid());
        Site.await("beta has crashed", TIMEOUT, () -> !b.alive());
        Files.delete(manifest);
        Files.write(manifest, original);
        b.start().awaitReady();

        Site.await(
                "alpha shows the quarantine",
                TIMEOUT,
                () -> Site.row(a, "beta").at("/content/reason").asString().contains("app.tar"));
        assertThat(b.rest()
                        .send("GET", "/images/" + digest, BodyPublishers.noBody())
                        .refusal())
                .isEqualTo("content-quarantined");
        a.rest().delete("/content/" + digest);
        site.awaitSynced();
    }

    private static Rest.Response unpack(ByteArrayOutputStream tar) throws IOException {
        return a.rest().send("PUT", "/uploads?unpack=true", BodyPublishers.ofByteArray(tar.toByteArray()));
    }

    private static String code(String method, String path) throws IOException {
        return a.rest().send(method, path, BodyPublishers.noBody()).refusal();
    }
}
