package org.bowline.testkit;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Sets the default {@code await()} timeout to 90 s. Conditions are met quickly on an idle machine, and a shorter
 * timeout would only cause false failures on a busy one. Polling starts immediately and backs off to ten times a
 * second. JUnit loads this class through {@code META-INF/services}.
 */
public final class AwaitDefaults implements TestExecutionListener {
    /** How long a test waits for an expected event. */
    public static final Duration LIMIT = Duration.ofSeconds(90);

    private static final Duration MAX_PAUSE = Duration.ofMillis(100);

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        Awaitility.setDefaultTimeout(LIMIT);
        Awaitility.setDefaultPollDelay(Duration.ZERO);
        Awaitility.setDefaultPollInterval(AwaitDefaults::pause);
    }

    private static Duration pause(int looks, Duration previous) {
        Duration next = Duration.ofMillis(5L * looks * looks);
        return next.compareTo(MAX_PAUSE) < 0 ? next : MAX_PAUSE;
    }
}
