package org.bowline.applications.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.applications.Fixtures.digest;
import static org.bowline.applications.TestContent.IMAGE;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.applications.Fixtures;
import org.bowline.applications.TestContent;
import org.bowline.applications.chart.ChartPackage;
import org.bowline.base.application.ApplicationManifest;
import org.bowline.testkit.MemoryPresence;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ImageCheckTest {
    private final TestContent content = new TestContent();
    private final ImageCheck check = new ImageCheck(
            content, content.catalog(), new MemoryPresence(new MemoryPresence.Board(), Fixtures.HOST, "boot"));
    private ChartPackage signed;

    @BeforeEach
    void uploadASignedImage() {
        content.addImage(digest(1));
        var manifest = new ApplicationManifest(
                "shop", "1.0.0", digest(9), List.of(new ApplicationManifest.PackedImage(IMAGE, digest(1))));
        signed = new ChartPackage(
                digest(9),
                content.archives().get(0),
                digest(9),
                digest(9),
                "shop",
                "1.0.0",
                "",
                "",
                Optional.empty(),
                Optional.of(manifest));
    }

    @Test
    void aLaterUploadOfTheTagNeitherReplacesThePackedImageNorCountsAsSigned() throws IOException {
        content.addImage(digest(2));

        assertThat(check.resolve(signed, List.of(IMAGE, IMAGE + "@" + digest(2))))
                .isEqualTo(Map.of(IMAGE, digest(1)));
        assertThat(check.unsigned(signed, List.of(IMAGE + "@" + digest(2)))).containsExactly(IMAGE);
    }

    @Test
    void theSignatureCoversAnImageOnlyIfItIsPinned() throws IOException {
        assertThat(check.unsigned(signed, List.of(IMAGE + "@" + digest(1)))).isEmpty();
        assertThat(check.unsigned(signed, List.of(IMAGE))).containsExactly(IMAGE);
    }
}
