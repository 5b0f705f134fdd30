package org.bowline.base.release;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PackageClauseTest {
    @Test
    void readsNamesVersionsAndResolutionDespiteSeparatorsInQuotes() {
        assertThat(PackageClause.parse("a;b; version=\"[1.0, 2)\";uses:=\"x,y;z\", c;resolution:=\"optional\""))
                .containsExactly(
                        new PackageClause("a", "[1.0,2)", false),
                        new PackageClause("b", "[1.0,2)", false),
                        new PackageClause("c", "0.0.0", true));
        assertThat(PackageClause.parse(null)).isEmpty();
    }

    @Test
    void theLargestHeaderDoesNotOverflowTheStack() {
        assertThat(PackageClause.parse("a;x=" + "b\"c\"".repeat(130_000))).hasSize(1);
    }
}
