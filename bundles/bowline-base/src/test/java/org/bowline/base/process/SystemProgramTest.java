package org.bowline.base.process;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class SystemProgramTest {
    @Test
    void theCallersTimeoutApplies() {
        assertThatThrownBy(() -> SystemProgram.query("sleep", List.of("sleep", "30"), code -> false, Duration.ZERO))
                .hasMessage("sleep timed out after 0 s");
    }
}
