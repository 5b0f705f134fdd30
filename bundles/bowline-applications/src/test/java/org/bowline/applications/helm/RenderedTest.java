package org.bowline.applications.helm;

import static org.assertj.core.api.Assertions.assertThat;

import org.bowline.applications.Fixtures;
import org.junit.jupiter.api.Test;

class RenderedTest {
    private static final String TEST_POD = """
            kind: Pod
            metadata: {name: check, annotations: {helm.sh/hook: test}}
            spec: {containers: [{%s image: curl}]}
            """;

    @Test
    void aTestNeedsNoImage() {
        assertThat(Fixtures.revision(TEST_POD.formatted("")).rendered().images())
                .isEmpty();
    }

    /** The check before Helm applies a chart does not skip such an object, so the plan must list its image. */
    @Test
    void anObjectThatHelmMayNotReadAsATestNeedsItsImage() {
        String merging = TEST_POD.formatted("<<: {name: check},");
        String list = """
                kind: List
                metadata: {annotations: {helm.sh/hook: test}}
                items: [{kind: Pod, metadata: {name: item}, spec: {containers: [{image: wget}]}}]
                """;

        assertThat(Fixtures.revision(merging, list).rendered().images()).containsExactly("curl", "wget");
    }

    @Test
    void aDefinitionOfOneMebibyteFitsTheMemoryBudget() {
        StringBuilder definition =
                new StringBuilder("kind: CustomResourceDefinition\nmetadata: {name: large}\nspec:\n");
        for (int field = 0; definition.length() < 1 << 20; field++) {
            definition.append(
                    "  field%d:\n    type: string\n    description: %s\n".formatted(field, "word ".repeat(20)));
        }

        assertThat(Fixtures.revision(definition.toString()).rendered().resources())
                .hasSize(1);
    }
}
