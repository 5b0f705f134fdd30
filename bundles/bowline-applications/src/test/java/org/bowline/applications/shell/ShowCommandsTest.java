package org.bowline.applications.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.ApplicationStatus.Health;
import org.bowline.base.json.Json;
import org.junit.jupiter.api.Test;

class ShowCommandsTest {
    private static ApplicationStatus withOneOfTwoPods(Health health) {
        return Json.MAPPER.convertValue(Map.of("health", health, "ready", 1, "desired", 2), ApplicationStatus.class);
    }

    @Test
    void podsAreCountedOnlyIfTheirStateIsKnown() {
        assertThat(ShowCommands.readyPods(withOneOfTwoPods(Health.PENDING))).isEqualTo("1/2");
        assertThat(ShowCommands.readyPods(withOneOfTwoPods(Health.UNKNOWN))).isEqualTo("unknown");
    }
}
