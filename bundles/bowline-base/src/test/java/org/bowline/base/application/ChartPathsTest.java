package org.bowline.base.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.base.application.ChartPaths.inChart;

import org.junit.jupiter.api.Test;

class ChartPathsTest {
    @Test
    void dropsTheFirstSegmentEvenIfItIsADot() {
        assertThat(inChart("web/values.yaml")).isEqualTo("values.yaml");
        assertThat(inChart("./values.yaml")).isEqualTo("values.yaml");
        assertThat(inChart("./web/values.yaml")).isEqualTo("web/values.yaml");
        assertThat(inChart("a/b\\values.yaml")).isEqualTo("values.yaml");
        assertThat(inChart("values.yaml")).isEmpty();
    }

    @Test
    void normalisesTheOtherSegments() {
        assertThat(inChart("web//./values.yaml")).isEqualTo("values.yaml");
        assertThat(inChart("web/templates/../values.yaml")).isEqualTo("values.yaml");
        assertThat(inChart("web/../../values.yaml")).isEqualTo("../../values.yaml");
    }
}
