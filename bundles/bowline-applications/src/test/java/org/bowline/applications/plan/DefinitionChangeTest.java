package org.bowline.applications.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import org.bowline.api.MemoryBudget;
import org.bowline.applications.values.Values;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    }

    @Test
    void comparesEachVersionWithItself() throws IOException {
        JsonNode current = definition("v2", "{}");

        assertThat(DefinitionChange.between(current, current).effect()).isEqualTo(DefinitionChange.Effect.UNCHANGED);
        assertThat(DefinitionChange.between(current, definition("v1", "{}")).removed())
                .containsExactly("v2");
    }
}
