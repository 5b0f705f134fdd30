package org.bowline.update.plan;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InstalledAgentTest {
    @Test
    void aQualifierMayHaveHyphens() {
        assertThat(InstalledAgent.newer("1.0.0.beta-2", "1.0.0.beta-1")).isTrue();
        assertThat(InstalledAgent.newer("1.0.0.20240101-2", "1.0.0.20240101-1")).isTrue();
        assertThat(InstalledAgent.newer("1.0.0.beta-1", "1.0.0-beta-1")).isFalse();
        assertThat(InstalledAgent.newer("1.0.0-beta-2", "1.0.0.beta-1")).isTrue();
    }
}
