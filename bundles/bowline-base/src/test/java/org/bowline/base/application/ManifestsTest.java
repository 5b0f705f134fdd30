package org.bowline.base.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import org.bowline.base.yaml.YamlException;
import org.junit.jupiter.api.Test;

class ManifestsTest {
    @Test
    void findsImagesInListsAndCustomResourcesButNotInSchemas() {
        List<String> images = new ArrayList<>();

        Manifests.forEachObject(new StringReader("""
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
                """), object -> images.addAll(Manifests.images(object)));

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
    void convertsScalarsAndMergesAsKubernetesDoes() {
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

        assertThatThrownBy(() -> parse(yaml.toString())).isInstanceOf(YamlException.class);
        assertThatThrownBy(() -> parse("&a [*a]")).isInstanceOf(YamlException.class);
    }

    @Test
    void anErrorDoesNotQuoteTheText() {
        assertThatThrownBy(() -> parse("password: \"hunter2"))
                .isInstanceOf(YamlException.class)
                .hasMessageNotContaining("hunter2")
                .hasNoCause();
    }

    private static List<JsonNode> parse(String yaml) {
        List<JsonNode> documents = new ArrayList<>();
        Manifests.forEachDocument(new StringReader(yaml), documents::add);
        return documents;
    }
}
