package org.bowline.itests.netns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bowline.itests.Agent;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.Shell;
import org.bowline.itests.Site;
import org.bowline.testkit.TestImages;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests image pulls with real podman, skopeo and containerd, from a follower that has no other network access. */
class EnginesNetnsIT {

    private static final String SAVED = "docker.io/library/saved:1";
    private static final String KEPT = "quay.io/team/kept:2";

    @TempDir
    private static Path files;

    @AutoClose
    private static NetworkedSite site;

    private static Agent leader;
    private static Agent follower;
    private static final Map<String, String> DIGESTS = new TreeMap<>(); // by image name

    /** The image archives are created by podman itself. */
    @BeforeAll
    static void start() throws Exception {
        site = new NetworkedSite("engines");
        leader = site.start("alpha", 11);
        follower = site.start("beta", 12);
        Path layer = Files.write(files.resolve("layer.tar"), TestImages.layer(2 << 20, 1));
        podman(leader, "import", layer.toString(), SAVED);
        podman(leader, "tag", SAVED, KEPT);
        podman(leader, "save", "-o", files + "/saved.tar", SAVED);
        podman(leader, "save", "-o", files + "/kept.tar", "--format", "oci-archive", KEPT);
        ExternalProgram.run("gzip", files + "/saved.tar");
        site.awaitReady();
        Site.link(follower, Site.token(leader), Site.TIMEOUT);
        for (String name : List.of("saved.tar.gz", "kept.tar")) {
            JsonNode image = leader.rest().upload(files.resolve(name), name).at("/images/0");
            DIGESTS.put(image.at("/names/0").asString(), image.path("digest").asString());
        }
        Site.await(
                "both images are in the catalog",
                Site.TIMEOUT,
                () -> follower.rest().get("/content").path("items").size() == 2);
        assertThat(DIGESTS).containsOnlyKeys(SAVED, KEPT);
    }

    private static List<String> on(Agent agent, String... command) {
        return Stream.concat(Stream.of(site.host(agent).command()), Stream.of(command))
                .toList();
    }

    /**
     * Runs podman with the host's own storage. Podman needs the machine's cgroups, so only the network namespace is
     * entered.
     */
    private static String podman(Agent agent, String... arguments) throws IOException {
        String own = files + "/" + agent.name();
        List<String> command = new ArrayList<>(
                agent == leader ? List.of() : List.of("nsenter", "-n", "-t", Long.toString(agent.pid())));
        command.addAll(
                List.of("env", "CONTAINERS_REGISTRIES_CONF=" + own + ".conf", "podman", "--storage-driver", "vfs"));
        command.addAll(List.of(
                "--root", own, "--runroot", own + "-run", "--tmpdir", own + "-tmp", "--events-backend", "none"));
        command.addAll(List.of(arguments));
        if (!Files.exists(Path.of(own + ".conf"))) {
            Files.createFile(Path.of(own + ".conf"));
        }
        return ExternalProgram.run(command).strip();
    }

    private static String mirror(String engine) throws Exception {
        return Shell.run(follower, "", "content:registry", engine).output();
    }

    @Test
    void podmanPullsUnderTheOriginalNames() throws Exception {
        Files.writeString(files.resolve("beta.conf"), mirror("podman"));
        String id = podman(leader, "inspect", "-f", "{{.RootFS.Layers}}", SAVED);

        for (var image : DIGESTS.entrySet()) {
            podman(follower, "pull", "-q", image.getKey());

            assertThat(podman(follower, "inspect", "-f", "{{.RepoDigests}} {{.RootFS.Layers}}", image.getKey()))
                    .contains(image.getValue(), id);
        }
    }

    @Test
    void containerdPullsUnderTheOriginalNames() throws Exception {
        Path hosts = Files.createDirectories(files.resolve("certs.d/_default"));
        Files.writeString(hosts.resolve("hosts.toml"), mirror("containerd"));
        String socket = files + "/containerd.sock";
        Path config = Files.writeString(files.resolve("containerd.toml"), """
                version = 2
                root = "%1$s/containerd"
                state = "%1$s/containerd-run"
                disabled_plugins = ["io.containerd.grpc.v1.cri", "io.containerd.internal.v1.opt"]
                """.formatted(files));
        Process containerd = new ProcessBuilder(on(follower, "containerd", "-c", config.toString(), "-a", socket))
                .redirectErrorStream(true)
                .redirectOutput(follower.base().resolve("log/containerd.log").toFile())
                .start();
        try {
            Site.await("containerd listens", Duration.ofMinutes(1), () -> Files.exists(Path.of(socket)));
            for (String name : DIGESTS.keySet()) {
                ExternalProgram.run(on(
                        follower,
                        "ctr",
                        "-a",
                        socket,
                        "images",
                        "pull",
                        "--snapshotter",
                        "native",
                        "--hosts-dir",
                        files + "/certs.d",
                        name));
            }

            assertThat(ExternalProgram.run("ctr", "-a", socket, "images", "list"))
                    .contains(DIGESTS.values());
        } finally {
            containerd.destroy();
            containerd.waitFor();
        }
    }

    private static String token(String role) throws Exception {
        return follower.rest()
                .post("/tokens", Map.of("name", role, "role", role))
                .path("token")
                .asString();
    }

    @Test
    void anotherHostNeedsHttpsAndAToken() throws Exception {
        String registry = site.host(follower).ip() + ":5081";
        String image = "docker://" + registry + "/" + KEPT;
        String logins = "--authfile=" + files + "/auth.json";
        String copy = "dir:" + files + "/copy";
        List<String> pull = on(leader, "skopeo", "copy", logins, "--src-tls-verify=false", image, copy);
        Function<String, List<String>> login = password ->
                on(leader, "skopeo", "login", logins, "--tls-verify=false", "-u", "anybody", "-p", password, registry);

        assertThatThrownBy(() -> ExternalProgram.run(pull)).hasMessageContaining("ended with 1");
        assertThatThrownBy(() -> ExternalProgram.run(login.apply("wrong"))).hasMessageContaining("ended with 1");
        assertThat(ExternalProgram.run(
                        on(leader, "curl", "-su", "anybody:" + follower.token(), "http://" + registry + "/v2/")))
                .contains("DENIED");
        assertThat(ExternalProgram.run(on(follower, "curl", "-sH", "Host: evil.example", "http://127.0.0.1:5081/v2/")))
                .contains("DENIED");
        String viewer = token("viewer");
        assertThatThrownBy(() -> ExternalProgram.run(login.apply(viewer))).hasMessageContaining("ended with 1");
        ExternalProgram.run(login.apply(token("pull")));
        ExternalProgram.run(pull);

        String original = ExternalProgram.run("skopeo", "inspect", "--raw", "oci-archive:" + files + "/kept.tar");
        assertThat(files.resolve("copy/manifest.json")).hasContent(original);
    }
}
