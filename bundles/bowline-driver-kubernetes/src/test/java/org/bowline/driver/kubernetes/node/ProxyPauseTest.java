package org.bowline.driver.kubernetes.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProxyPauseTest {
    private long now;
    private final ProxyPause pause = new ProxyPause(() -> now);

    @Test
    void itLastsFromAChangeOfKeysUntilTheKubeletHasProbedItsPods() {
        assertThat(pause.isActive("old", false)).isFalse();
        assertThat(pause.isActive("new", true)).isTrue();

        now += ProxyPause.AFTER_KUBELET.toNanos();
        assertThat(pause.isActive("new", false)).isTrue();
        assertThat(pause.isActive("new", true)).isTrue();

        now += ProxyPause.AFTER_KUBELET.toNanos();
        assertThat(pause.isActive("new", true)).isFalse();
        assertThat(pause.isActive("new", false)).isFalse();
    }

    @Test
    void aKubeletThatDoesNotStartCannotKeepTheProxyStopped() {
        pause.isActive("old", true);
        pause.isActive("new", true);

        now += ProxyPause.LIMIT.toNanos();

        assertThat(pause.isActive("new", false)).isFalse();
    }
}
