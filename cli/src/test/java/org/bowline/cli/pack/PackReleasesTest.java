package org.bowline.cli.pack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.bowline.base.kubernetes.KubernetesManifest;
import org.bowline.cli.CliException;
import org.bowline.cli.ExitCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Downloads from a local server with the layout of the official ones. */
class PackReleasesTest extends PackFixture {
    private final ReleaseMirror mirror = new ReleaseMirror();

    PackReleasesTest() throws IOException {
        mirror.publish("1.34.3", Component.ETCD.defaultVersion("1.34.3"), "amd64");
    }

    @AfterEach
    void stopMirror() {
        mirror.close();
    }

    private List<String> mirrored(String... arguments) {
        List<String> all = new ArrayList<>(List.of("--mirror", mirror.url() + "/"));
        all.addAll(List.of(arguments));
        return all;
    }

    @Test
    void packsThePinnedVersionsReproducibly() throws IOException {
        byte[] bundle = pack(mirrored("1.34.3"));

        KubernetesManifest manifest = manifest(bundle);
        assertThat(manifest.etcdVersion()).isEqualTo(Component.ETCD.defaultVersion("1.34.3"));
        assertThat(manifest.programs()).containsKeys("etcdutl", "ctr").doesNotContainKeys("dhcp", "stress");
        Map<String, byte[]> entries = entries(bundle);
        for (String name : manifest.programs().keySet()) {
            assertThat(entries.get("bin/" + name)).isEqualTo(program(name, "amd64"));
        }
        assertThat(image(bundle, manifest.pauseImage()).layer()).isEqualTo(ReleaseMirror.layer("pause", "amd64"));
        assertThat(log.toString(UTF_8)).doesNotContain("was tested");
        assertThat(pack(mirrored("v1.34.3"))).isEqualTo(bundle);
    }

    @Test
    void packsOtherVersionsForArm64AndWarnsThatTheyAreUntested() throws IOException {
        mirror.publish("1.99.0", "3.6.5", "arm64");

        byte[] bundle = pack(mirrored("1.99.0", "--arch=arm64", "--etcd-version", "v3.6.5"));

        KubernetesManifest manifest = manifest(bundle);
        assertThat(List.of(manifest.version(), manifest.architecture(), manifest.etcdVersion()))
                .containsExactly("1.99.0", "arm64", "3.6.5");
        assertThat(manifest.dnsImage()).endsWith("-arm64");
        assertThat(image(bundle, manifest.dnsImage()).layer())
                .isEqualTo(ReleaseMirror.layer("coredns/coredns", "arm64"));
        assertThat(log.toString(UTF_8)).contains("not with 1.99");
    }

    @Test
    void refusesVersionsThatDoNotExistBeforeItDownloadsAProgram() throws IOException {
        mirror.putImage("pause", "3.9", "s390x");
        mirror.truncated.add("/dl.k8s.io/release/v1.34.3/bin/linux/amd64/kube-apiserver");

        assertRefused(mirrored("1.34.99"), ExitCode.NOT_FOUND, "1.34.99");
        assertRefused(mirrored("1.34.3", "--helm-version", "9.9.9"), ExitCode.NOT_FOUND, "9.9.9", "--helm-version");
        assertRefused(mirrored("1.34.3", "--coredns-version", "9.9.9"), ExitCode.NOT_FOUND, "coredns", "v9.9.9");
        assertRefused(mirrored("1.34.3", "--pause-version", "3.9"), ExitCode.NOT_FOUND, "pause:3.9", "linux/amd64");
    }

    @ParameterizedTest
    @CsvSource({".*/kubelet", ".*/helm-.*gz", ".*/pause/manifests/sha256:.*"})
    void refusesAFileThatDoesNotMatchItsChecksum(String paths) throws IOException {
        mirror.files.replaceAll((path, file) -> path.matches(paths) ? Arrays.copyOf(file, file.length + 1) : file);

        assertRefused(mirrored("1.34.3"), ExitCode.PRECONDITION, "SHA-256");
    }

    @ParameterizedTest
    @CsvSource({"pause for amd64", "'{\"os\":\"linux\",\"architecture\":\"amd64\"}'"})
    void refusesABlobThatDoesNotMatchItsDigest(String content) throws IOException {
        String path = "/registry.k8s.io/v2/pause/blobs/" + digest(content.getBytes(UTF_8));
        mirror.files.put(path, (content + " ").getBytes(UTF_8));

        assertRefused(mirrored("1.34.3"), ExitCode.PRECONDITION, path);
    }

    @Test
    void refusesAChecksumFileThatDoesNotListTheFile() throws IOException {
        byte[] other = ("0".repeat(64) + "  runc.arm64\n").getBytes(UTF_8);
        mirror.files.replaceAll((path, file) -> path.endsWith("runc.sha256sum") ? other : file);

        assertRefused(mirrored("1.34.3"), ExitCode.PRECONDITION, "runc.sha256sum", "runc.amd64");
    }

    @Test
    void reportsABrokenConnectionAsANetworkFailure() throws IOException {
        mirror.truncated.add("/dl.k8s.io/release/v1.34.3/bin/linux/amd64/kubelet");

        assertRefused(mirrored("1.34.3"), ExitCode.NO_AGENT, "kubelet");
    }

    @Test
    void aRedirectCannotLeaveHttps() throws IOException {
        URI from = URI.create("https://example.com/a/b");

        assertThat(Downloader.resolve(from, "/c")).hasToString("https://example.com/c");
        assertThatThrownBy(() -> Downloader.resolve(from, "http://example.com/c"))
                .isInstanceOf(CliException.class);
    }

    @Test
    void usesTheProxyUnlessTheHostIsExempt() throws IOException {
        environment.put("http_proxy", "127.0.0.1:1");
        assertRefused(mirrored("1.34.3"), ExitCode.NO_AGENT, "HTTPS_PROXY");

        environment.put("NO_PROXY", "example.com, 127.0.0.1");
        assertThat(manifest(pack(mirrored("1.34.3"))).version()).isEqualTo("1.34.3");
    }

    @Test
    void authenticatesWithTheHttpsProxy() throws Exception {
        try (ServerSocket proxy = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"))) {
            environment.put("HTTPS_PROXY", "http://ada:p%40ss@127.0.0.1:" + proxy.getLocalPort());
            FutureTask<List<String>> second = new FutureTask<>(() -> {
                refuse(proxy);
                return refuse(proxy);
            });
            new Thread(second).start();

            assertRefused(List.of("1.34.3"), ExitCode.NOT_ALLOWED, "407", "https://dl.k8s.io/release/v1.34.3/");

            assertThat(second.get(1, TimeUnit.MINUTES))
                    .contains(
                            "CONNECT dl.k8s.io:443 HTTP/1.1",
                            "Proxy-authorization: Basic "
                                    + Base64.getEncoder().encodeToString("ada:p@ss".getBytes(UTF_8)));
        }
    }

    /** Answers one request with a demand for a password, and returns the request's lines. */
    private static List<String> refuse(ServerSocket proxy) throws IOException {
        try (Socket socket = proxy.accept()) {
            List<String> request = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .toList();
            String response = "HTTP/1.1 407 Denied\r\nProxy-Authenticate: Basic realm=\"test\"\r\n\r\n";
            socket.getOutputStream().write(response.getBytes(UTF_8));
            return request;
        }
    }
}
