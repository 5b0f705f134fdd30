package org.bowline.driver.kubernetes.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterParameter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterConfigTest {
    @Test
    void theDefaultRangesAvoidTheNetworksOfTheHost() throws Exception {
        ClusterConfig config = ClusterConfig.parse(ClusterConfig.form(List.of(Subnet.of("10.0.0.0", 8))).stream()
                .collect(Collectors.toMap(ClusterParameter::name, ClusterParameter::defaultValue)));

        assertThat(config)
                .isEqualTo(new ClusterConfig(
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        Subnet.of("172.28.0.0", 16),
                        Subnet.of("172.29.0.0", 16),
                        true,
                        ComponentFlags.NONE));
    }

    @Test
    void addressesAreDerivedFromTheRanges() throws Exception {
        ClusterConfig config = ClusterConfig.parse(TestNodes.PARAMETERS);

        assertThat(config.podSubnet(WORKER)).hasToString("10.244.2.0/24");
        assertThat(config.gateway(WORKER)).isEqualTo("10.244.2.1");
        assertThat(config.apiAddress()).isEqualTo("10.96.0.1");
        assertThat(config.dnsAddress()).isEqualTo("10.96.0.10");
    }

    @ParameterizedTest
    @CsvSource({
        "virtual-ip, fd00::1",
        "virtual-ip, api.example",
        "pod-range, 10.244.0.0/23",
        "pod-range, 10.0.0.0/8",
        "pod-range, 127.1.0.0/16",
        "service-range, 172.0.0.0/11",
        "service-range, 239.1.0.0/16"
    })
    void invalidParametersAreRefused(String name, String value) {
        Map<String, String> values = new HashMap<>(TestNodes.PARAMETERS);
        values.put(name, value);

        assertThatThrownBy(() -> ClusterConfig.parse(values))
                .hasMessageContaining(value)
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        e -> assertThat(e.refusal().code()).isEqualTo("parameter-invalid"));
    }

    private static ClusterConfig withPool(String pool) throws RefusedException {
        Map<String, String> values = new HashMap<>(TestNodes.PARAMETERS);
        values.put("address-pool", pool);
        return ClusterConfig.parse(values);
    }

    @Test
    void thePoolListsAddressesAndRanges() throws Exception {
        assertThat(withPool("192.0.2.255-192.0.3.0, 198.51.100.1 192.0.3.0").addressPool())
                .containsExactly("192.0.2.255", "192.0.3.0", "198.51.100.1");
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.0/28, IPv4",
        "192.0.2.9-192.0.2.1, ends before",
        "0.0.0.0-255.255.255.255, at most",
        "192.0.2.100, virtual IP",
        "10.96.3.3, range"
    })
    void anInvalidPoolIsRefused(String pool, String cause) {
        assertThatThrownBy(() -> withPool(pool))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void aHostsOwnAddressIsNeitherInThePoolNorFloating() throws RefusedException {
        ClusterConfig config = ClusterConfig.parse(Map.of(
                        "virtual-ip", "192.0.2.100",
                        "address-pool", "192.0.2.101,198.51.100.5",
                        "pod-range", "10.244.0.0/16",
                        "service-range", "10.96.0.0/16"))
                .withoutHosts(Set.of("192.0.2.1", "198.51.100.5"));

        assertThat(config.floatingAddresses()).containsExactly("192.0.2.100", "192.0.2.101");
        assertThat(config.takenByHosts()).containsExactly("198.51.100.5");
    }
}
