package org.bowline.base.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.junit.jupiter.api.Test;

class KubernetesMinorTest {
    private static final LocalDate LAST_DAY = LocalDate.parse("2026-10-27"); // of 1.34

    @Test
    void supportAndTestsAreReportedSeparately() {
        assertThat(KubernetesMinor.warnings("1.34.3", LAST_DAY)).isEmpty();
        assertThat(KubernetesMinor.warnings("1.34.3", LAST_DAY.plusDays(1)))
                .singleElement()
                .asString()
                .contains("no longer supported upstream", "2026-10-27");
        assertThat(KubernetesMinor.warnings("1.36.4", LAST_DAY))
                .singleElement()
                .asString()
                .contains("not with 1.36");
        assertThat(KubernetesMinor.warnings("1.36.4", LAST_DAY.plusYears(9))).hasSize(2);
    }

    @Test
    void aLaterVersionGetsTheNewestRowButNotItsEndOfLife() {
        assertThat(KubernetesMinor.nearest("1.99.0"))
                .isEqualTo(KubernetesMinor.KNOWN.get(KubernetesMinor.KNOWN.size() - 1));
        assertThat(KubernetesMinor.warnings("1.99.0", LAST_DAY.plusYears(9)))
                .singleElement()
                .asString()
                .contains("not with 1.99");
    }

    @Test
    void aFlagIsPassedOnlyToTheVersionsThatHaveIt() {
        assertThat(KubernetesMinor.nearest("1.36.4").flagsOf("kubelet")).containsExactly("--containerd={socket}");
        assertThat(KubernetesMinor.nearest("1.36.4").flagsOf("kube-proxy")).isEmpty();
        assertThat(KubernetesMinor.nearest("1.37.0").flagsOf("kubelet")).isEmpty();
    }
}
