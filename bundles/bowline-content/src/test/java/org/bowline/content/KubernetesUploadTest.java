package org.bowline.content;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Kind;
import org.bowline.api.content.Uploads;
import org.bowline.base.hash.Sha256;
import org.bowline.base.kubernetes.KubernetesManifest;
import org.bowline.base.trust.CodeKind;
import org.bowline.base.trust.SignedArchive;
import org.bowline.content.image.StoredImages;
import org.bowline.testkit.TestImages;
import org.bowline.testkit.TestPublisher;
import org.junit.jupiter.api.Test;

/** A Kubernetes bundle is checked on upload, and its images are indexed. */
class KubernetesUploadTest extends ContentSiteFixture {
    private static final String PAUSE = "registry.k8s.io/pause:3.10";
    private static final String DNS = "registry.k8s.io/coredns/coredns:v1.12.1";
    private static final byte[] LAYER = TestImages.layer(100, 1);

    private static Map<String, byte[]> bundle(String dnsArchitecture) {
        return bundle(dnsArchitecture, "");
    }

    /** @param ingressImage is named, but not included */
    private static Map<String, byte[]> bundle(String dnsArchitecture, String ingressImage) {
        Map<String, KubernetesManifest.Program> programs = new HashMap<>();
        KubernetesManifest.REQUIRED.forEach(name ->
                programs.put(name, new KubernetesManifest.Program(name.length(), Sha256.hex(name.getBytes(UTF_8)))));
        Map<String, byte[]> files = new LinkedHashMap<>();
        files.put(
                KubernetesManifest.FILE,
                new KubernetesManifest("1.34.3", "amd64", Map.of("etcd", "3.5.16"), programs, PAUSE, DNS, ingressImage)
                        .toJson());
        programs.keySet().forEach(name -> files.put("bin/" + name, name.getBytes(UTF_8)));
        TestImages images = new TestImages();
        images.list(PAUSE, images.image("amd64", LAYER));
        images.list(DNS, images.image(dnsArchitecture, TestImages.layer(100, 2)));
        files.putAll(images.layout(""));
        return files;
    }

    private CatalogItem upload(byte[] bytes) throws IOException {
        var file = new Uploads.FileMetadata("k.tar", OptionalLong.of(bytes.length), Optional.empty());
        return a.uploads
                .upload(file, 0, new ByteArrayInputStream(bytes), Site.ADMIN)
                .item();
    }

    @Test
    void theImagesOfABundleAreServedEvenIfItWasCompressed() throws IOException {
        byte[] tar = TestImages.tar(bundle("amd64"));

        CatalogItem compressed = upload(TestImages.gzip(tar));

        assertThat(compressed.kind()).isEqualTo(Kind.KUBERNETES);
        assertThat(upload(tar).digest()).isEqualTo(compressed.digest());
        assertThat(new StoredImages(a.store, a.contentSlice).find(DNS)).isPresent();
    }

    @Test
    void aSignedBundleKeepsItsSignatureAndItsImages() throws IOException {
        byte[] signed = new TestPublisher("acme").sign(TestImages.tar(bundle("amd64")), CodeKind.KUBERNETES);

        CatalogItem item = upload(TestImages.gzip(signed));

        assertThat(item.kind()).isEqualTo(Kind.KUBERNETES);
        assertThat(item.images()).hasSize(2);
        assertThat(SignedArchive.envelope(() -> a.store.open(item.digest(), 0))).isPresent();
    }

    @Test
    void anIncompleteOrCorruptBundleIsRefused() {
        byte[] tar = TestImages.tar(bundle("amd64"));
        assertRefused(Arrays.copyOf(tar, 5000), "k.tar");
        assertRefused(TestImages.tar(bundle("arm64")), DNS);
        assertRefused(TestImages.tar(bundle("amd64", "docker.io/library/traefik:v3")), "traefik");

        Map<String, byte[]> files = bundle("amd64");
        files.remove(TestImages.path(TestImages.digest(LAYER)));
        assertRefused(TestImages.tar(files), TestImages.digest(LAYER));
        files.put("bin/runc", "RUNC".getBytes(UTF_8));
        assertRefused(TestImages.tar(files), "bin/runc");
    }

    private void assertRefused(byte[] bytes, String named) {
        assertThatThrownBy(() -> upload(bytes)).isInstanceOfSatisfying(RefusedException.class, e -> {
            assertThat(e.refusal()).isEqualTo(Refusal.KUBERNETES_BUNDLE_INVALID);
            assertThat(e.detail()).contains(named);
        });
        assertThat(a.catalog.items()).isEmpty();
        assertThat(a.uploads.all()).isEmpty();
    }
}
