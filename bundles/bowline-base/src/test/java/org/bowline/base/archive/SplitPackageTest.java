package org.bowline.base.archive;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SplitPackageTest {
    @Test
    void anyPartIdentifiesThePackage() {
        assertThat(SplitPackage.ofPart("/stick/ferry.tar.part2of3")).contains(new SplitPackage("/stick/ferry.tar", 3));
    }

    @Test
    void theNamesOfThePartsSortInTheirOrder() {
        SplitPackage split = new SplitPackage("ferry.tar", 12);

        assertThat(split.parts())
                .hasSize(12)
                .isSorted()
                .startsWith("ferry.tar.part01of12")
                .endsWith("ferry.tar.part12of12")
                .allSatisfy(part -> assertThat(SplitPackage.ofPart(part)).contains(split));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.tar", "a.tar.part1", "a.tar.part1of0", "a.tar.part1of2.gz", "a.tar.part1of99999999999"})
    void otherNamesAreNotParts(String name) {
        assertThat(SplitPackage.ofPart(name)).isEmpty();
    }
}
