package org.bowline.applications.helm;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.time.Instant;
import org.bowline.api.MemoryBudget;
import org.bowline.applications.model.ReleaseName;
import org.bowline.base.json.Json;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class ReleaseCodecTest {
    private final Releases.Stored stored =
            new Releases.Stored(new ReleaseName("shop", "shop"), 1, "deployed", Instant.EPOCH, "uid", "1");

    @Test
    void valuesThatCouldOverflowTheStackMakeTheReleaseUnreadable() {
        ObjectNode release =
                Json.MAPPER.readValue("{\"config\":".repeat(490) + "1" + "}".repeat(490), ObjectNode.class);

        try (MemoryBudget budget = MemoryBudget.open("The release")) {
            assertThatIOException()
                    .isThrownBy(() -> ReleaseCodec.toRevision(stored, release, budget))
                    .withMessageContaining("nested");
        }
    }

    /** Anyone who can create a Secret can write such a release. Callers skip a release only for an IOException. */
    @Test
    void aSchemaThatIsNotBase64MakesTheReleaseUnreadable() throws IOException {
        ObjectNode release =
                Json.MAPPER.readValue("{\"config\": {}, \"chart\": {\"schema\": \"not base64!\"}}", ObjectNode.class);

        try (MemoryBudget budget = MemoryBudget.open("The release")) {
            assertThatIOException()
                    .isThrownBy(() -> ReleaseCodec.toRevision(stored, release, budget))
                    .withMessageNotContaining("not base64!");
        }
    }
}
