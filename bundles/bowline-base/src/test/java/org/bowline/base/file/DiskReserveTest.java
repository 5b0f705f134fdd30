package org.bowline.base.file;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DiskReserveTest {
    @Test
    void theReserveExceedsTheLevelAtWhichVolumesAreStopped() {
        assertThat(DiskReserve.of(1L << 40)).isEqualTo((1L << 40) / 20);
        assertThat(DiskReserve.of(1L << 30)).isEqualTo(384L << 20);
        assertThat(DiskReserve.of(20L << 30)).isEqualTo(3L << 30);
    }
}
