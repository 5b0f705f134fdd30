package org.bowline.driver.kubernetes.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.List;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.base.kubernetes.KubernetesManifest;
import org.junit.jupiter.api.Test;

class SystemImagesTest {
    private final KubernetesManifest manifest = UpgradeRulesTest.bundle("1.34.3", "3.5.9");

    private static Image image(String name, String digit) {
        return new Image(List.of(name), new Digest("sha256:" + digit.repeat(64)), List.of(), 1, false);
    }

    @Test
    void eachTagIsReplacedByItsDigest() throws IOException {
        SystemImages images =
                SystemImages.of(manifest, List.of(image(manifest.dnsImage(), "1"), image(manifest.pauseImage(), "2")));

        assertThat(images.dns()).matches("[^:]+@sha256:1{64}");
        assertThat(images.pause()).matches("[^:]+@sha256:2{64}");
        assertThat(images.ingress()).isEmpty();
    }

    @Test
    void anUnknownDigestDoesNotFallBackToTheTag() {
        assertThatIOException().isThrownBy(() -> SystemImages.of(manifest, List.of()));
    }
}
