package org.bowline.networkpolicy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.networking.v1.IPBlock;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressRangeTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.0.0.5/24 | ''                       | 10.0.0.0-10.0.0.255
            0.0.0.0/0   | 0.0.0.0/1 255.255.255.255/32 | 128.0.0.0-255.255.255.254
            10.0.0.0/24 | 10.0.0.4/30 10.0.0.0/29  | 10.0.0.8-10.0.0.255
            10.0.0.0/30 | 10.0.0.1/32              | 10.0.0.0 10.0.0.2-10.0.0.3
            ::/0        | ''                       | ''
            """)
    void aBlockHasItsAddressesWithoutItsExceptions(String cidr, String except, String ranges) {
        assertThat(AddressRange.of(new IPBlock(cidr, List.of(except.split(" ")))).stream()
                        .map(AddressRange::toString)
                        .collect(Collectors.joining(" ")))
                .isEqualTo(ranges);
    }

    @Test
    void rangesThatOverlapOrTouchAreMerged() {
        assertThat(AddressRange.merge(List.of(
                        new AddressRange(7, 9),
                        new AddressRange(0, 4),
                        new AddressRange(1, 2),
                        new AddressRange(5, 5))))
                .containsExactly(new AddressRange(0, 5), new AddressRange(7, 9));
    }
}
