package org.bowline.applications.plan;

import static org.assertj.core.api.Assertions.assertThat;

import org.bowline.base.application.ObjectKey;
import org.junit.jupiter.api.Test;

class RejectionTest {
    private static Rejection ofDefinition(String message, boolean hook) {
        return new Rejection(new ObjectKey(ObjectKey.DEFINITION, "", "queues.example.com"), 422, message, hook, false);
    }

    @Test
    void anEarlierHookMayMigrateADefinitionThatIsAHookButCannotCorrectIt() {
        assertThat(ofDefinition("status.storedVersions[0]: Invalid value", true).isCertain(false))
                .isFalse();
        assertThat(ofDefinition("status.storedVersions[0]: Invalid value", false)
                        .isCertain(false))
                .isTrue();
        assertThat(ofDefinition("type: Unsupported value", true).isCertain(true))
                .isTrue();
    }
}
