package org.bowline.driver.kubernetes.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RegistrationTest {
    private final AtomicLong nanos = new AtomicLong();
    private final Registration registration = new Registration(nanos::get);

    private void observeForHalfTheTimeout(NodeReadiness readiness, boolean leaving) {
        nanos.addAndGet(Registration.TIMEOUT.toNanos() / 2);
        registration.observe(readiness, leaving);
    }

    @Test
    void theKubeletIsRestartedOnlyIfItsNodeStaysMissing() {
        observeForHalfTheTimeout(NodeReadiness.UNREGISTERED, false);
        assertThat(registration.isOverdue()).isFalse();

        observeForHalfTheTimeout(NodeReadiness.UNKNOWN, false);
        observeForHalfTheTimeout(NodeReadiness.UNREGISTERED, false);
        assertThat(registration.isOverdue()).isFalse();

        observeForHalfTheTimeout(NodeReadiness.UNREGISTERED, false);
        assertThat(registration.isOverdue()).isTrue();
    }

    @Test
    void theTimeoutDoublesUntilTheNodeHasRegistered() {
        registration.recordRestart();
        for (int i = 0; i < 3; i++) {
            observeForHalfTheTimeout(NodeReadiness.UNREGISTERED, false);
        }
        assertThat(registration.isOverdue()).isFalse();

        observeForHalfTheTimeout(new NodeReadiness(true, Optional.empty()), false);
        observeForHalfTheTimeout(NodeReadiness.UNREGISTERED, false);
        observeForHalfTheTimeout(NodeReadiness.UNREGISTERED, false);
        assertThat(registration.isOverdue()).isTrue();
    }

    @Test
    void aNodeThatIsLeavingDoesNotRegisterAgain() {
        observeForHalfTheTimeout(NodeReadiness.UNREGISTERED, true);
        observeForHalfTheTimeout(NodeReadiness.UNREGISTERED, true);

        assertThat(registration.isOverdue()).isFalse();
    }
}
