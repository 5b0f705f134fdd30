package org.bowline.kubernetes.client.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SelectorsTest {
    private static final Map<String, String> LABELS = Map.of("app", "web", "cores", "8");

    @Test
    void anEmptySelectorMatchesEverything() {
        assertThat(Selectors.matches(new LabelSelector(), LABELS)).isTrue();
        assertThat(Selectors.matches(new LabelSelector(), Map.of())).isTrue();
    }

    @Test
    void allLabelsAndAllExpressionsMustMatch() {
        LabelSelector selector = new LabelSelectorBuilder()
                .addToMatchLabels("app", "web")
                .addToMatchExpressions(new LabelSelectorRequirement("cores", "In", List.of("4", "8")))
                .addToMatchExpressions(new LabelSelectorRequirement("canary", "DoesNotExist", List.of()))
                .build();

        assertThat(Selectors.matches(selector, LABELS)).isTrue();
        assertThat(Selectors.matches(selector, Map.of("app", "database", "cores", "8")))
                .isFalse();
        assertThat(Selectors.matches(selector, Map.of("app", "web", "cores", "2")))
                .isFalse();
        assertThat(Selectors.matches(selector, Map.of("app", "web", "cores", "8", "canary", "")))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "app, In, web, true",
        "app, In, database, false",
        "missing, In, web, false",
        "app, NotIn, web, false",
        "app, NotIn, database, true",
        "missing, NotIn, web, true",
        "app, Exists, '', true",
        "missing, Exists, '', false",
        "app, DoesNotExist, '', false",
        "missing, DoesNotExist, '', true",
        "cores, Gt, 7, true",
        "cores, Gt, 8, false",
        "cores, Lt, 10, true",
        "cores, Lt, 8, false",
        "app, Gt, 1, false",
        "cores, Lt, 99999999999999999999, false",
        "missing, Lt, 1, false",
        "app, Unknown, web, false"
    })
    void eachOperatorHasTheMeaningThatKubernetesGivesIt(String key, String operator, String value, boolean expected) {
        NodeSelectorRequirement requirement = new NodeSelectorRequirement(key, operator, List.of(value));

        assertThat(Selectors.matches(requirement, LABELS)).isEqualTo(expected);
    }
}
