package org.bowline.driver.kubernetes.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import java.util.Map;
import org.bowline.api.RefusedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComponentFlagsTest {
    @Test
    void eachComponentGetsItsOwnWords() throws RefusedException {
        ComponentFlags flags = ComponentFlags.parse(Map.of("kubelet-flags", " --max-pods=200  --v ", "etcd-flags", ""));

        assertThat(flags.byComponent()).containsOnly(Map.entry("kubelet", List.of("--max-pods=200", "--v")));
        assertThat(flags.addsNothingTo(ComponentFlags.NONE)).isFalse();
        assertThat(ComponentFlags.NONE.addsNothingTo(flags)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "kubelet-flags, --max-pods 200",
        "kubelet-flags, --max-pods=257",
        "kubelet-flags, --max-pods=+300",
        "kubelet-flags, --max-pods=0x200",
        "kubelet-flags, -v=2",
        "kubelet-flags, --root_dir=/data",
        "kubelet-flags, --node-ip=192.0.2.9",
        "etcd-flags, --data-dir=/data",
        "kube-apiserver-flags, --audit-log-path=/dev/null",
        "etcd-flags, --force-new-cluster",
        "etcd-flags, --client-cert-auth=false",
        "kube-apiserver-flags, --etcd-prefix=/other"
    })
    void aFlagThatIsMalformedOrEndangersTheClusterIsRefused(String parameter, String value) {
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> ComponentFlags.parse(Map.of(parameter, value)))
                .withMessageContaining(parameter);
    }

    @Test
    void theRetentionOfTheAuditLogCanBeChanged() throws RefusedException {
        ComponentFlags flags = ComponentFlags.parse(Map.of("kube-apiserver-flags", "--audit-log-maxage=365"));

        assertThat(flags.of("kube-apiserver")).containsExactly("--audit-log-maxage=365");
    }
}
