package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bowline.base.json.Json;
import org.bowline.itests.kubernetes.Inputs;
import org.bowline.testkit.TestImages;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests the registry on a follower. The first tests follow the read-only parts of the OCI Distribution Specification
 * 1.1 conformance suite: "Pull" and "Content Discovery".
 */
class RegistrySlowIT {

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String APP = "/v2/quay.io/team/app";
    private static final String UNKNOWN = "sha256:" + "0".repeat(64);
    private static final byte[] LAYER = TestImages.layer(900_000, 1);

    @TempDir
    private static Path files;

    @AutoClose
    private static Site site;

    private static Agent leader;
    private static Agent follower;
    private static String address;
    private static String archive;
    private static String image;
    private static String signature;

    @BeforeAll
    static void start() throws Exception {
        site = TestAgents.site("registry");
        leader = site.start(TestAgents.agent("alpha"));
        Path root = Files.createDirectory(files.resolve("root"));
        follower = site.start(TestAgents.agent("beta").with("system: {apply: true, root: " + root + "}"));
        site.awaitReady();
        site.linkAll();
        TestImages images = new TestImages();
        ObjectNode manifest = images.image("amd64", LAYER);
        for (String name :
                List.of("quay.io/team/app:b", "quay.io/team/app:a", "quay.io/team/app:c", "web:1", "hub:5000/db:1")) {
            image = images.list(name, manifest);
        }
        signature = images.list("", images.attachment("application/x.signature", manifest));
        images.list("", images.attachment("application/x.sbom", manifest));
        archive = upload("images.tar", images.tar());
        address = follower.rest().get("/registry").path("address").asString();
    }

    /** Returns once the upload is in the follower's catalog. */
    private static String upload(String name, byte[] bytes) throws IOException {
        String digest = leader.rest()
                .upload(Files.write(files.resolve(name), bytes), name)
                .path("digest")
                .asString();
        Site.await(
                name + " is listed",
                Site.TIMEOUT,
                () -> follower.rest().get("/content").toString().contains(digest));
        return digest;
    }

    private static HttpResponse<byte[]> send(String method, String path, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + address + path))
                .method(method, HttpRequest.BodyPublishers.noBody());
        return HTTP.send((headers.length > 0 ? request.headers(headers) : request).build(), BodyHandlers.ofByteArray());
    }

    /** The digest of the response body for a path. */
    private static String served(String path) throws IOException {
        try (InputStream in = URI.create("http://" + address + path).toURL().openStream()) {
            return Site.sha256(in);
        }
    }

    private static JsonNode json(String path) throws Exception {
        HttpResponse<byte[]> response = send("GET", path);
        assertThat(response.statusCode()).as(path).isEqualTo(200);
        return Json.MAPPER.readTree(response.body());
    }

    private static String header(HttpResponse<?> response, String name) {
        return response.headers().firstValue(name).orElse("");
    }

    private static void assertError(String method, String path, int status, String code) throws Exception {
        HttpResponse<byte[]> response = send(method, path);
        assertThat(response.statusCode()).as(path).isEqualTo(status);
        assertThat(Json.MAPPER.readTree(response.body()).at("/errors/0/code").asString())
                .isEqualTo(code);
    }

    @Test
    void blobsAndManifestsComeWithTheirDigestAndLength() throws Exception {
        String layer = TestImages.digest(LAYER);
        assertThat(json("/v2/")).isEmpty();
        for (var path : Map.of("/blobs/" + layer, layer, "/manifests/" + image, image, "/manifests/a", image)
                .entrySet()) {
            HttpResponse<byte[]> get = send("GET", APP + path.getKey());
            HttpResponse<byte[]> head = send("HEAD", APP + path.getKey());

            assertThat(List.of(get.statusCode(), head.statusCode())).containsOnly(200);
            assertThat(List.of(
                            TestImages.digest(get.body()),
                            header(get, "Docker-Content-Digest"),
                            header(head, "Docker-Content-Digest")))
                    .containsOnly(path.getValue());
            assertThat(header(head, "Content-Length")).isEqualTo(Integer.toString(get.body().length));
        }
        assertThat(header(send("GET", APP + "/manifests/a"), "Content-Type")).isEqualTo(TestImages.MANIFEST);
    }

    @Test
    void missingResourcesReturnTheSpecifiedErrorCodes() throws Exception {
        assertError("GET", APP + "/blobs/" + UNKNOWN, 404, "BLOB_UNKNOWN");
        assertError("GET", APP + "/manifests/" + UNKNOWN, 404, "MANIFEST_UNKNOWN");
        assertError("GET", APP + "/manifests/.INVALID_MANIFEST_NAME", 404, "MANIFEST_UNKNOWN");
        assertError("GET", APP + "/manifests/" + TestImages.digest(LAYER), 404, "MANIFEST_UNKNOWN");
        assertError("GET", APP + "/manifests/sha256:totallywrong", 400, "DIGEST_INVALID");
        assertError("GET", "/v2/team/app/manifests/a", 404, "NAME_UNKNOWN");
        assertError("GET", "/api/v1/hosts", 404, "UNSUPPORTED");
        assertError("POST", APP + "/blobs/uploads/", 405, "UNSUPPORTED");
        assertError("DELETE", APP + "/manifests/a", 405, "UNSUPPORTED");
        assertThat(send("HEAD", APP + "/blobs/" + UNKNOWN).statusCode()).isEqualTo(404);
        assertThat(send("HEAD", APP + "/manifests/d").statusCode()).isEqualTo(404);
    }

    @Test
    void aRangeOfABlobIsServed() throws Exception {
        String path = APP + "/blobs/" + TestImages.digest(LAYER);

        HttpResponse<byte[]> part = send("GET", path, "Range", "bytes=500-699999");

        assertThat(part.statusCode()).isEqualTo(206);
        assertThat(header(part, "Content-Range")).isEqualTo("bytes 500-699999/" + LAYER.length);
        assertThat(part.body()).isEqualTo(Arrays.copyOfRange(LAYER, 500, 700_000));
        assertThat(send("GET", path, "Range", "bytes=" + LAYER.length + "-").statusCode())
                .isEqualTo(416);
    }

    @Test
    void tagsAreListedInOrderAndInPages() throws Exception {
        assertThat(json(APP + "/tags/list").path("tags")).hasToString("[\"a\",\"b\",\"c\"]");
        assertThat(json(APP + "/tags/list?n=1&last=a").path("tags")).hasToString("[\"b\"]");
        assertThat(json(APP + "/tags/list?n=0").path("tags")).isEmpty();
        assertThat(header(send("GET", APP + "/tags/list?n=2"), "Link"))
                .isEqualTo("<" + APP + "/tags/list?n=2&last=b>; rel=\"next\"");
    }

    @Test
    void theCatalogListsTheRepositories() throws Exception {
        assertThat(json("/v2/_catalog").path("repositories"))
                .map(JsonNode::asString)
                .contains("docker.io/library/web", "hub_5000/db", "quay.io/team/app");
    }

    @Test
    void referrersAreListedAndFiltered() throws Exception {
        assertThat(json(APP + "/manifests/" + signature).at("/subject/digest").asString())
                .isEqualTo(image);
        String filtered = APP + "/referrers/" + image + "?artifactType=application/x.signature";

        assertThat(json(APP + "/referrers/" + image).path("manifests")).hasSize(2);
        assertThat(json(APP + "/referrers/" + UNKNOWN).path("manifests")).isEmpty();
        assertThat(json(filtered).findValuesAsString("digest")).containsExactly(signature);
        assertThat(header(send("GET", filtered), "OCI-Filters-Applied")).isEqualTo("artifactType");
        assertThat(header(send("GET", filtered), "Content-Type")).isEqualTo(TestImages.INDEX);
    }

    @Test
    void eachEngineFindsAnImageUnderTheNameThatItSends() throws Exception {
        for (String path : List.of(
                "web/manifests/1",
                "library/web/manifests/1",
                "docker.io/library/web/manifests/1",
                "team/app/manifests/a?ns=quay.io",
                "hub_5000/db/manifests/1",
                "db/manifests/1?ns=hub:5000")) {
            assertThat(TestImages.digest(send("GET", "/v2/" + path).body()))
                    .as(path)
                    .isEqualTo(image);
        }
    }

    @Test
    void aTagResolvesToTheLatestUploadAndPullsWaitForIt() throws Exception {
        TestImages old = new TestImages();
        String before = old.list("moving:latest", old.image("amd64", LAYER));
        upload("old.tar", old.tar());
        TestImages next = new TestImages();
        String after = next.list("moving:latest", next.image("amd64", TestImages.layer(6 << 20, 2)));
        var limit = Map.of("values", Map.of("mibPerSecond", List.of("2")));
        assertThat(leader.rest().change("/config/bowline.transfer", "*", limit).status())
                .isEqualTo(200);
        Site.await(
                "the transfer limit applies",
                Site.TIMEOUT,
                () -> leader.rest()
                        .get("/config/bowline.transfer")
                        .path("hosts")
                        .findValuesAsString("state")
                        .equals(List.of("applied", "applied")));

        String digest = upload("next.tar", next.tar());

        assertThat(follower.rest()
                        .send("GET", "/images/" + digest, HttpRequest.BodyPublishers.noBody())
                        .refusal())
                .isEqualTo("content-not-here");
        assertThat(TestImages.digest(send("GET", "/v2/moving/manifests/latest").body()))
                .isEqualTo(after);
        upload("old.tar", old.tar());
        Site.await(
                "the tag resolves to the previous image",
                Site.TIMEOUT,
                () -> served("/v2/moving/manifests/latest").equals(before));
        upload("next.tar", next.tar());
        Site.await(
                "the tag resolves to the new image",
                Site.TIMEOUT,
                () -> served("/v2/moving/manifests/latest").equals(after));

        leader.rest().delete("/content/" + digest);
        Site.await(
                "the archive is retired",
                Site.TIMEOUT,
                () -> !follower.rest().get("/content").toString().contains(digest));
        assertThat(TestImages.digest(send("GET", "/v2/moving/manifests/latest").body()))
                .isEqualTo(before);
    }

    /** Packages the example chart with Helm. */
    private static byte[] chart(String version) throws IOException {
        String source = Inputs.checkout("examples/charts/hello").toString();
        ExternalProgram.capture(List.of("helm", "package", source, "--version", version, "-d", files.toString()));
        return Files.readAllBytes(files.resolve("hello-" + version + ".tgz"));
    }

    private static Path pullChart(String... options) throws IOException {
        Path target = Files.createTempDirectory(files, "pulled");
        List<String> command = new ArrayList<>(
                List.of("helm", "pull", "oci://" + address + "/charts/hello", "--plain-http", "-d", target.toString()));
        command.addAll(List.of(options));
        ExternalProgram.capture(command);
        try (Stream<Path> pulled = Files.list(target)) {
            return pulled.findAny().orElseThrow();
        }
    }

    @Test
    void helmPullsAnUploadedChartAndAChartFromAZarfPackage() throws Exception {
        byte[] alone = chart("2.0.0");
        byte[] packed = chart("1.0.0+zarf");
        byte[] component = TestImages.tar(Map.of("web/charts/hello.tgz", packed));
        upload("hello.tgz", alone);
        upload("zarf.tar", TestImages.tar(Map.of("components/web.tar", component, "zarf.yaml", new byte[1])));

        assertThat(pullChart()).hasBinaryContent(alone);
        assertThat(pullChart("--version", "1.0.0+zarf")).hasBinaryContent(packed);
    }

    @Test
    void cosignVerifiesAnImageFromAHaulerArchive() throws Exception {
        KeyPair key = KeyPairGenerator.getInstance("EC").generateKeyPair();
        TestImages haul = new TestImages();
        String name = "io.containerd.image.name";
        String signed = haul.list(Map.of(name, "quay.io/signed:1", "kind", "dev.hauler/image"), haul.image("amd64"));
        byte[] payload = Json.bytes(Map.of("critical", Map.of("image", Map.of("docker-manifest-digest", signed))));
        Signature signer = Signature.getInstance("SHA256withECDSA");
        signer.initSign(key.getPrivate());
        signer.update(payload);
        ObjectNode layer = haul.blob("application/vnd.dev.cosign.simplesigning.v1+json", payload);
        layer.putObject("annotations").put("dev.cosignproject.cosign/signature", signer.sign());
        ObjectNode config = haul.blob("application/vnd.oci.image.config.v1+json", Json.bytes(Map.of()));
        haul.list(
                Map.of(name, "quay.io/signed:1", "kind", "dev.hauler/sigs"),
                haul.manifest(TestImages.MANIFEST, Map.of("config", config, "layers", List.of(layer))));
        upload("haul.tar", haul.tar());
        String encoded = Base64.getMimeEncoder().encodeToString(key.getPublic().getEncoded());
        Path pem = Files.writeString(
                files.resolve("cosign.pub"), "-----BEGIN PUBLIC KEY-----\n" + encoded + "\n-----END PUBLIC KEY-----\n");

        String verified = ExternalProgram.capture(
                List.of("cosign", "verify", "--key=" + pem, "--insecure-ignore-tlog", address + "/quay.io/signed:1"));

        assertThat(verified).contains(signed);
    }

    @Test
    void restAndTheShellListTheImagesInAnArchive() throws Exception {
        json(APP + "/manifests/a"); // waits for the archive

        assertThat(follower.rest()
                        .get("/images/" + archive)
                        .at("/items/0/image/digest")
                        .asString())
                .isEqualTo(image);
        assertThat(Shell.run(follower, "", "content:list").output()).contains("quay.io/team/app:b +4");
        assertThat(Shell.run(follower, "", "content:status", "images.tar").output())
                .contains("docker.io/library/web:1", image, "linux/amd64", "shared with other images");
    }

    @Test
    void engineConfigIsWrittenOnlyWhereAllowedAndNeverOverwritesTheOperatorsFile() throws Exception {
        Path own = Files.createDirectories(files.resolve("root/etc/docker")).resolve("daemon.json");
        Files.writeString(own, "{\"debug\": true}");

        assertThat(Shell.run(follower, "", "content:registry", "--write", "podman")
                        .exitCode())
                .isZero();
        assertThat(files.resolve("root/etc/containers/registries.conf.d/90-bowline.conf"))
                .content()
                .contains("location = \"" + address + "/hub_5000\"");
        assertThat(Shell.run(follower, "", "content:registry", "--write", "podman")
                        .exitCode())
                .isZero();
        Files.writeString(
                files.resolve("root/etc/containers/registries.conf.d/90-bowline.conf"),
                "blocked = true\n",
                StandardOpenOption.APPEND);
        assertThat(Shell.run(follower, "", "content:registry", "--write", "podman")
                        .errors())
                .contains("custom settings");
        assertThat(Shell.run(follower, "", "content:registry", "--write", "docker")
                        .errors())
                .contains("custom settings");
        assertThat(own).hasContent("{\"debug\": true}");
        assertThat(Shell.run(leader, "", "content:registry", "--write", "containerd")
                        .errors())
                .contains("system.apply is off");
    }
}
