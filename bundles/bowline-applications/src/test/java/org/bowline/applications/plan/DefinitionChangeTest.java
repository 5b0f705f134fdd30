package org.bowline.applications.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.bowline.api.MemoryBudget;
import org.bowline.applications.values.Values;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class DefinitionChangeTest {
    private static JsonNode definition(String version, String spec) throws IOException {
        String yaml =
                "spec: {versions: [{name: %s, served: true, schema: {openAPIV3Schema: {properties: {spec: %s}}}}]}";
        try (MemoryBudget budget = MemoryBudget.open("The definition")) {
            return Values.parse(yaml.formatted(version, spec), budget);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {properties: {a: {}}}                        | {properties: {a: {}, b: {}}}                 | ''
            {properties: {a: {}, b: {}}}                 | {properties: {b: {}}}                        | v1.spec.a
            {items: {properties: {a: {}}}}               | {items: {}}                                  | v1.spec[].a
            {properties: {a: {}}}                        | {x-kubernetes-preserve-unknown-fields: true} | ''
            {x-kubernetes-preserve-unknown-fields: true} | {properties: {a: {}}}                        | v1.spec.* v1.spec.a.*
            {items: {properties: {a: {}}}}               | {properties: {a: {}}}                        | v1.spec[]
            {properties: {a: {properties: {b: {}}}}}     | {additionalProperties: {}}                   | v1.spec.a.b
            {x-kubernetes-preserve-unknown-fields: true} | {additionalProperties: {}}                   | v1.spec.*.*
            {x-kubernetes-embedded-resource: true}       | {}    | v1.spec.apiVersion v1.spec.kind v1.spec.metadata
            """)
    void findsTheFieldsThatWouldBePruned(String current, String next, String removed) throws IOException {
        DefinitionChange change = DefinitionChange.between(definition("v1", current), definition("v1", next));

        assertThat(change.effect()).isEqualTo(DefinitionChange.Effect.UPDATED);
        assertThat(String.join(" ", change.removed())).isEqualTo(removed);
    }

    @Test
    void declaringAFieldThatWasPreservedPrunesItsContents() throws IOException {
        String preserve = "x-kubernetes-preserve-unknown-fields: true";
        JsonNode current = definition("v1", "{%s}".formatted(preserve));
        JsonNode narrower = definition("v1", "{%s, properties: {tls: {}}}".formatted(preserve));
        JsonNode same = definition("v1", "{%1$s, properties: {tls: {%1$s}}}".formatted(preserve));

        assertThat(DefinitionChange.between(current, narrower).removed()).containsExactly("v1.spec.tls.*");
        assertThat(DefinitionChange.between(current, same).removed()).isEmpty();

        JsonNode list = definition("v1", "{%s, items: {}}".formatted(preserve));
        JsonNode narrowerList = definition("v1", "{%s, items: {properties: {tls: {}}}}".formatted(preserve));
        assertThat(DefinitionChange.between(list, narrowerList).removed()).containsExactly("v1.spec[].tls.*");
    }

    @Test
    void aNarrowerStorageVersionPrunesUnlessAWebhookConverts() throws IOException {
        JsonNode current = definition("v1", "{properties: {a: {}}}");
        JsonNode next = current.deepCopy();
        JsonNode added = definition("v2", "{}").at("/spec/versions/0");
        current.withObject("/spec/versions/0").put("storage", true);
        next.withObject("/spec").withArrayProperty("versions").add(((ObjectNode) added).put("storage", true));
        assertThat(DefinitionChange.between(current, next).removed()).containsExactly("v1.spec.a");

        next.withObject("/spec/conversion").put("strategy", "Webhook");
        assertThat(DefinitionChange.between(current, next).removed()).isEmpty();
    }

    @Test
    void comparesEachVersionWithItself() throws IOException {
        JsonNode current = definition("v2", "{}");

        assertThat(DefinitionChange.between(current, current).effect()).isEqualTo(DefinitionChange.Effect.UNCHANGED);
        assertThat(DefinitionChange.between(current, definition("v1", "{}")).removed())
                .containsExactly("v2");
    }
}
