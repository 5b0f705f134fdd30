package org.bowline.cli.pack;

import static org.assertj.core.api.Assertions.assertThat;

import org.bowline.base.json.Json;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class ChartTest {
    @Test
    void onlySecretsThatCanBeStringsGetAPlaceholder() {
        ObjectNode values = Json.MAPPER.createObjectNode();

        Chart.addPlaceholders(Json.MAPPER.readTree("""
                {"properties": {
                  "title": {"type": "string"},
                  "untyped": {"writeOnly": true},
                  "optional": {"type": ["string", "null"], "writeOnly": true},
                  "credentials": {"type": ["object", "null"], "writeOnly": true}}}"""), values);

        assertThat(values.propertyNames()).containsExactly("untyped", "optional");
    }
}
