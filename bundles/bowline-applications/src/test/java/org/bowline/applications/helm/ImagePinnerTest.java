package org.bowline.applications.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bowline.applications.Fixtures.digest;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.bowline.api.content.Digest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImagePinnerTest {
    private static final Map<String, Digest> DIGESTS = Map.of("web", digest(1));
    private static final String PINNED = "'web@" + digest(1) + "'";

    @ParameterizedTest
    @ValueSource(strings = {"web", "'web'", "\"w\\x65b\"", "!!str web", ">-\n    web", "|\n    web", "*name"})
    void anImageIsPinnedInEveryNotationAndAllOtherTextIsKept(String image) throws IOException {
        String yaml = """
                # 🚢 is two chars
                values: [y, 1e3, 010, &name web]
                initContainers:
                - image: %1$s
                  name: web
                containers:
                - env: [{name: image}]
                  image: %1$s
                ---
                kind: Other
                """;

        assertThat(ImagePinner.pin(yaml.formatted(image), DIGESTS)).isEqualTo(yaml.formatted(PINNED));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "metadata: {labels: {image: web}}",
                "data: {file: 'containers: [{image: web}]'}",
                "containers: [{args: [image, web], name: image, web: 1}]",
                "containers: {main: {image: web}}",
                "items: [{image: web}]",
                "{labels: &x {image: web}, containers: [{labels: *x}]}",
                "{a: &x {image: web}, b: &x {}, containers: [*x]}",
                "containers: [{image: 'web:2'}]",
                "{a: &x web, b: &x other, containers: [{image: *x}]}"
            })
    void whatOnlyResemblesTheImageIsNotChanged(String yaml) throws IOException {
        assertThat(ImagePinner.pin(yaml, DIGESTS)).isEqualTo(yaml);
    }

    @Test
    void anAnchorIsKept() throws IOException {
        assertThat(ImagePinner.pin("containers: [{image: &a web}]", DIGESTS))
                .isEqualTo("containers: [{image: &a " + PINNED + "}]");
    }

    @Test
    void malformedOrExcessiveTextIsRefusedWithoutQuotingIt() {
        for (String yaml : List.of(
                "password: [hunter22",
                "[".repeat(300) + "]".repeat(300),
                "containers:\n" + "- image: web\n".repeat(20_001))) {
            assertThatThrownBy(() -> ImagePinner.pin(yaml, DIGESTS))
                    .isInstanceOf(HelmException.class)
                    .hasMessageNotContaining("hunter22");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{a: &x {image: %s}, containers: [*x, *x]}",
                "{a: &x [{image: %s}], initContainers: *x}",
                "{a: &x {image: %1$s}, containers: [{image: %1$s}, {<<: *x}]}",
                "{a: &x {image: %s}, b: &y {<<: [*x]}, containers: [{<<: *y}]}",
                "containers: [{<<: {image: %s}}]"
            })
    void anAliasedOrMergedContainerIsPinnedWhereItIsDefined(String yaml) throws IOException {
        assertThat(ImagePinner.pin(yaml.formatted("web"), DIGESTS)).isEqualTo(yaml.formatted(PINNED));
    }
}
