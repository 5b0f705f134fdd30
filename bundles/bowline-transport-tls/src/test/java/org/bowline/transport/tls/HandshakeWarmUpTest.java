package org.bowline.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;

class HandshakeWarmUpTest {
    private final TestIdentity identity = new TestIdentity();
    private final TlsProfile profile = new TlsProfile(identity);

    @Test
    void finishesWithoutBeingStopped() throws Exception {
        new HandshakeWarmUp(profile, identity.id(), 2, 256 << 10).start();

        await().until(() -> !isRunning());
    }

    @Test
    void canBeStopped() {
        HandshakeWarmUp endless = new HandshakeWarmUp(profile, identity.id(), 1, Long.MAX_VALUE);
        endless.start();
        assertThat(isRunning()).isTrue();

        endless.stop();

        await().until(() -> !isRunning());
    }

    @Test
    void exchangesTheExpectedNumberOfBytes() {
        assertThatCode(() -> new HandshakeWarmUp(profile, identity.id()).exchange(64 << 10))
                .doesNotThrowAnyException();
    }

    private static boolean isRunning() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().equals("bowline-tls-warmup"));
    }
}
