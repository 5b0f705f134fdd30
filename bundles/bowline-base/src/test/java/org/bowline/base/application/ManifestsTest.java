package org.bowline.base.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bowline.api.MemoryBudget;
import org.bowline.api.RefusedException;
import org.bowline.base.yaml.YamlException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class ManifestsTest {
    @AutoClose
    private final MemoryBudget budget = MemoryBudget.open("The chart");

    @Test
    void anIntegerThatIsNotValidOctalRemainsAString() throws IOException {
        List<JsonNode> documents = new ArrayList<>();

        Manifests.forEachDocument(new StringReader("[!!int 08, 010, 0, -0x10]"), budget, documents::add);

        assertThat(documents).hasToString("[[\"08\",8,0,-16]]");
    }

    @Test
    void theApiGroupPrecedesTheVersionAndIsEmptyForTheCoreGroup() throws IOException {
        List<String> groups = new ArrayList<>();

        ChartObject.forEach(
                new StringReader("""
                {kind: Ingress, apiVersion: networking.k8s.io/v1}
                ---
                {kind: Pod, apiVersion: v1}
                ---
                {kind: Pod}
                """), "shop", budget, object -> groups.add(Manifests.apiGroup(object.tree())));

        assertThat(groups).containsExactly("networking.k8s.io", "", "");
    }

    @Test
    void findsImagesInListsAndCustomResourcesButNotInSchemas() throws IOException {
        List<String> images = new ArrayList<>();

        ChartObject.forEach(
                new StringReader("""
                ---
                # empty
                ---
                kind: List
                items:
                  - kind: CronJob
                    spec: {jobTemplate: {spec: {initContainers: [{image: init}], containers: [{image: " job:1 "}]}}}
                ---
                kind: Database
                spec: {image: ignored, pod: {containers: [{image: sidecar}, {name: none}, {image: null}]}}
                ---
                kind: CustomResourceDefinition
                spec: {default: {containers: [{image: example}]}}
                """), "shop", budget, object -> images.addAll(Manifests.images(object.tree())));

        assertThat(images).containsExactly("init", "job:1", "sidecar");
    }

    @Test
    void normalisesReferencesAsContainerEnginesDo() {
        String digest = "@sha256:" + "a".repeat(64);

        assertThat(Manifests.normalize("nginx")).isEqualTo("docker.io/library/nginx:latest");
        assertThat(Manifests.normalize("Example.com:5000/a/b:V1")).isEqualTo("example.com:5000/a/b:V1");
        assertThat(Manifests.normalize("team/app:1" + digest)).isEqualTo("docker.io/team/app" + digest);
    }

    @Test
    void convertsScalarsAndMergesAsKubernetesDoes() throws IOException {
        assertThat(parse("a: &a {mode: 0644, day: 2026-01-02}\nb: {<<: *a, up: yes, text: '1', none: ~}")
                        .get(0)
                        .path("b")
                        .properties())
                .map(Object::toString)
                .containsExactlyInAnyOrder("mode=420", "day=\"2026-01-02\"", "up=true", "text=\"1\"", "none=null");
    }

    @Test
    void refusesAliasesThatExpandWithoutBounds() {
        StringBuilder yaml = new StringBuilder("a0: &a0 [x]\n");
        for (int i = 1; i < 30; i++) {
            yaml.append("a%d: &a%d [*a%d, *a%d]\n".formatted(i, i, i - 1, i - 1));
        }

        assertTooLarge(yaml.toString());
        assertThatThrownBy(() -> parse("&a [*a]")).isInstanceOf(YamlException.class);
    }

    @Test
    void anErrorDoesNotQuoteTheText() {
        assertThatThrownBy(() -> parse("password: \"hunter2"))
                .isInstanceOf(YamlException.class)
                .hasMessageNotContaining("hunter2")
                .hasNoCause();
    }

    @Test
    void refusesManyEmptyMappingsBeforeTheEndOfTheText() throws IOException {
        Reader yaml = new StringReader("a: [" + "{},".repeat(690_000) + "]");

        assertThatThrownBy(() -> Manifests.forEachDocument(yaml, budget, document -> {}))
                .isInstanceOf(RefusedException.class);
        assertThat(yaml.skip(Integer.MAX_VALUE)).isGreaterThan(1_000_000);
    }

    @Test
    void chargesForWhatMergeKeysAliasesAndTagsRepeat() {
        String keys = IntStream.range(0, 5000).mapToObj(i -> "k" + i + ": 1").collect(Collectors.joining(", "));
        String text = "x".repeat(100_000);

        assertTooLarge("a: &a {" + keys + "}\nb: [" + "{<<: *a}, ".repeat(5000) + "]");
        assertTooLarge("a: &a " + text + "\nb: [" + "*a, ".repeat(5000) + "]");
        assertTooLarge("%TAG !t! !" + text + "\n---\n[" + "!t!a 1, ".repeat(5000) + "]");
    }

    @Test
    void releasesEachDocumentBeforeTheNext() throws IOException {
        assertThat(parse(("---\n[" + "1,".repeat(10_000) + "]\n").repeat(20))).hasSize(20);
    }

    private void assertTooLarge(String yaml) {
        assertThatThrownBy(() -> parse(yaml))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(MemoryBudget.TOO_LARGE));
    }

    private List<JsonNode> parse(String yaml) throws IOException {
        List<JsonNode> documents = new ArrayList<>();
        Manifests.forEachDocument(new StringReader(yaml), budget, documents::add);
        return documents;
    }
}
