package org.bowline.base.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.bowline.api.MemoryBudget;
import org.bowline.api.RefusedException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class JsonTest {
    @AutoClose
    private final MemoryBudget budget = MemoryBudget.open("The document");

    @Test
    void refusesManyValuesButAcceptsTextOfTheSameSize() throws IOException {
        String items = "{},".repeat(690_000) + "{}";

        assertThat(tree("[\"" + items + "\"]").size()).isOne();
        assertThatThrownBy(() -> tree("[" + items + "]"))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(MemoryBudget.TOO_LARGE));
    }

    @Test
    void doesNotRetainFieldNamesForLaterDocuments() throws IOException {
        byte[] json = Json.bytes(Map.of("n".repeat(40_000), 1));

        assertThat(Json.tree(json, budget).propertyNames().iterator().next())
                .isNotSameAs(Json.tree(json, budget).propertyNames().iterator().next());
        assertThat(Json.read(json, JsonNode.class).propertyNames().iterator().next())
                .isNotSameAs(Json.read(json, JsonNode.class)
                        .propertyNames()
                        .iterator()
                        .next());
    }

    @Test
    void malformedInputIsNotReportedAsAnExhaustedBudget() {
        for (String text : List.of("", "{", "\0\0\0{")) {
            assertThatThrownBy(() -> tree(text)).isInstanceOf(MalformedJsonException.class);
        }
    }

    record Blob(String name, long size) {}

    @Test
    void aDocumentThatIsNullOrOfAnotherTypeIsRejectedWithoutQuotingIt() {
        for (String text : List.of("null", "", "{\"size\": \"secret\"}")) {
            assertThatThrownBy(() -> Json.read(text.getBytes(StandardCharsets.UTF_8), Blob.class))
                    .isInstanceOf(MalformedJsonException.class)
                    .hasMessageNotContaining("secret");
        }
    }

    @Test
    void theStrictMapperRejectsAMissingPrimitive() {
        assertThatThrownBy(() -> Json.checked(() -> StrictJson.MAPPER.readValue("{\"name\": \"a\"}", Blob.class)))
                .isInstanceOf(MalformedJsonException.class)
                .hasMessageContaining("size");
    }

    private JsonNode tree(String text) throws IOException {
        return Json.tree(text.getBytes(StandardCharsets.UTF_8), budget);
    }
}
