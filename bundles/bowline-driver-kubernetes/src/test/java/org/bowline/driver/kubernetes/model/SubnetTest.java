package org.bowline.driver.kubernetes.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SubnetTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "10.0.0.0", "10.0.0.1/24", "10.0.0.0/33", "10.0.0.0/8/8", "10.0.256.0/24", "fd00::/8"})
    void malformedRangesAreRejected(String text) {
        assertThat(Subnet.parse(text)).isEmpty();
    }

    @Test
    void aRangeContainsExactlyItsOwnAddresses() {
        Subnet range = Subnet.parse("198.18.4.0/22").orElseThrow();

        assertThat(range).hasToString("198.18.4.0/22").isEqualTo(Subnet.of("198.18.7.9", 22));
        assertThat(range.address(range.size() - 1)).isEqualTo("198.18.7.255");
        assertThat(Stream.of("198.18.3.255", "198.18.4.0", "198.18.7.255", "198.18.8.0", "::1")
                        .filter(range::contains))
                .containsExactly("198.18.4.0", "198.18.7.255");
    }

    @Test
    void nestedRangesOverlapAndAdjacentRangesDoNot() {
        Subnet outer = Subnet.of("10.0.0.0", 8);
        Subnet inner = Subnet.of("10.255.255.0", 24);
        Subnet adjacent = Subnet.of("11.0.0.0", 8);

        assertThat(List.of(outer.overlaps(inner), inner.overlaps(outer))).containsOnly(true);
        assertThat(List.of(outer.overlaps(adjacent), adjacent.overlaps(outer))).containsOnly(false);
    }
}
