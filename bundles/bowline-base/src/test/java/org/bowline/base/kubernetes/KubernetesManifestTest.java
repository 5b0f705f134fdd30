package org.bowline.base.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.bowline.base.archive.TarHeader;
import org.bowline.base.hash.Sha256;
import org.bowline.base.kubernetes.KubernetesManifest.Program;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubernetesManifestTest {
    private final Map<String, byte[]> files = new LinkedHashMap<>();
    private final KubernetesManifest manifest;

    KubernetesManifestTest() {
        Map<String, Program> programs = new HashMap<>();
        KubernetesManifest.REQUIRED.forEach(
                name -> programs.put(name, new Program(name.length(), Sha256.hex(name.getBytes(UTF_8)))));
        manifest = new KubernetesManifest(
                "1.34.3",
                "amd64",
                Map.of("etcd", "3.5.16"),
                programs,
                "registry.k8s.io/pause:3.10",
                "example.com/dns/coredns:v1",
                "");
        files.put(KubernetesManifest.FILE, manifest.toJson());
        KubernetesManifest.REQUIRED.forEach(name -> files.put("bin/" + name, name.getBytes(UTF_8)));
        files.put("oci-layout", "{}".getBytes(UTF_8));
        files.put("index.json", "{}".getBytes(UTF_8));
    }

    private byte[] tar() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        files.forEach((path, bytes) -> {
            out.writeBytes(TarHeader.of(path, bytes.length));
            out.writeBytes(Arrays.copyOf(bytes, bytes.length + TarHeader.padding(bytes.length)));
        });
        out.writeBytes(new byte[2 * TarHeader.BLOCK]);
        return out.toByteArray();
    }

    private static KubernetesManifest read(byte[] tar) throws IOException {
        return KubernetesManifest.read(new ByteArrayInputStream(tar), IOException::new);
    }

    @Test
    void namesEveryMissingFile() {
        files.remove("bin/runc");
        files.remove("index.json");

        assertThatIOException().isThrownBy(() -> read(tar())).withMessageContaining("bin/runc, index.json");
    }

    @Test
    void refusesABundleThatIsCutAnywhereBeforeItsEndMarker() throws IOException {
        byte[] tar = tar();

        assertThat(read(tar)).isEqualTo(manifest);
        for (int length = 0; length <= tar.length - 2 * TarHeader.BLOCK; length += TarHeader.BLOCK / 2) {
            byte[] cut = Arrays.copyOf(tar, length);
            assertThatIOException().as("%d bytes", length).isThrownBy(() -> read(cut));
        }
    }

    @ParameterizedTest
    @CsvSource({"bin/helm", "bin/unlisted"})
    void refusesAProgramThatDiffersFromTheManifest(String path) {
        files.put(path, new byte[5]);

        assertThatIOException().isThrownBy(() -> read(tar())).withMessageContaining(path);
    }

    @Test
    void onlyVerifyReadsThePrograms() throws IOException {
        files.put("bin/helm", "HELM".getBytes(UTF_8));

        assertThat(read(tar())).isEqualTo(manifest);
        assertThatIOException()
                .isThrownBy(() -> KubernetesManifest.verify(new ByteArrayInputStream(tar()), IOException::new))
                .withMessageContaining("bin/helm");
    }

    @ParameterizedTest
    @CsvSource({
        "1.34.3, v1.34.3, v1.34.3",
        "3.5.16, 3.5, 3.5",
        "amd64, s390x, s390x",
        "\"helm\", \"../helm\", ../helm",
        "\"runc\", \"crun\", runc",
        "pause:3.10, pause:3 10, pause:3 10",
        "dnsImage, other, dnsImage",
        "\"size\":4, \"size\":-4, -4"
    })
    void refusesAnInvalidManifest(String valid, String invalid, String named) {
        byte[] json =
                new String(manifest.toJson(), UTF_8).replace(valid, invalid).getBytes(UTF_8);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> KubernetesManifest.parse(json))
                .withMessageContaining(named);
    }
}
