package org.bowline.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FailureReasonsTest {
    private static final Path BASE = Path.of("/srv/agent");
    private static final String TRACE = """
            java.lang.reflect.InvocationTargetException
            \tat java.base/jdk.internal.reflect.Native.newInstance0(Native Method)
            Caused by: java.io.IOException: host.key is damaged: restore it
            \tat org.bowline.identity.DiskIdentity.read(DiskIdentity.java:113)
            \tat org.bowline.identity.DiskIdentity.<init>(DiskIdentity.java:50)
            Caused by: java.lang.IllegalArgumentException: tag number
            \tat java.base/sun.security.Der.read(Der.java:1)
            """;

    @Test
    void theReasonIsTheComponentsOwnException() {
        assertThat(FailureReasons.firstLine(TRACE)).isEqualTo("java.io.IOException: host.key is damaged: restore it");
        assertThat(FailureReasons.firstLine(null)).isEqualTo("its activation failed");
    }

    @Test
    void eachCauseIncludesItsLocation() {
        assertThat(FailureReasons.causes(TRACE))
                .startsWith("Caused by: java.io.IOException")
                .contains("restore it at org.bowline.identity.DiskIdentity.read")
                .endsWith("tag number at java.base/sun.security.Der.read(Der.java:1)")
                .doesNotContain("<init>");
    }

    @ParameterizedTest
    @CsvSource({
        "No space left on device, Free some space on the disk of /srv/agent",
        "java.nio.file.AccessDeniedException: /srv/agent/data/ui/users, /srv/agent/data"
    })
    void aSystemErrorGetsItsFixAppendedOnlyOnce(String message, String fix) {
        String withFix = FailureReasons.withFix(message, BASE);

        assertThat(withFix).startsWith(message).endsWith(fix);
        assertThat(FailureReasons.withFix(withFix, BASE)).isEqualTo(withFix);
    }

    @ParameterizedTest
    @ValueSource(strings = {"java.io.IOException: ", "org.bowline.host.YamlException: "})
    void aMessageThatAlreadyHasAFixGetsNoOther(String exception) {
        assertThat(FailureReasons.withFix(exception + "a may not; run: chown u a", BASE))
                .isEqualTo("a may not; run: chown u a");
    }
}
