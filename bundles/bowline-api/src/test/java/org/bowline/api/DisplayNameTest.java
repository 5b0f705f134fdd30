package org.bowline.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.bowline.api.identity.DeploymentMode;
import org.bowline.api.identity.HostFacts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DisplayNameTest {
    private static final String ID = "abcdefghijklmnopqrstuvwxyz";

    @ParameterizedTest
    @ValueSource(strings = {"gate-7", "Halle 3, Tor 7", "Gerät", "東京-1", "=cmd", "🚚 1", "e\u0301"})
    void acceptsReadableNames(String name) {
        DisplayName.require(name, 64);

        assertThat(DisplayName.sanitise(name, 64)).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a\uD800", // unpaired surrogate
                "\uDC00a",
                "a\u0000",
                "a\u001B[31m",
                "a\u0085",
                "a\u200B", // zero width
                "a\uFEFF",
                "a\u202Eb", // right-to-left override
                "a\u2066b",
                "a\u2028b",
                "a\u3164b"
            })
    void rejectsInvisibleCharacters(String name) {
        assertThatThrownBy(() -> DisplayName.require(name, 64))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("U+");
        assertThat(DisplayName.sanitise(name, 64)).contains("?").matches("[ab?\\[31m]+");
    }

    @Test
    void rejectsBlankAndOverlongNames() {
        for (String name : List.of("", "  ", "\u00A0", "a".repeat(65))) {
            assertThat(DisplayName.isValid(name, 64)).isFalse();
        }
        assertThat(DisplayName.sanitise(" ", 64)).isEqualTo("?");
        assertThat(DisplayName.sanitise("a".repeat(65), 64)).hasSize(64);
        assertThat(DisplayName.sanitise("🚚".repeat(64), 63)).hasSize(62);
    }

    @Test
    void rejectsAHostNameThatLooksLikeAnId() {
        assertThatThrownBy(() -> HostFacts.requireName(ID)).hasMessageContaining("host id");
    }

    @Test
    void namesFromOtherHostsAreSanitisedRatherThanRejected() {
        assertThat(hostNamed("a\uD800b\u200B").name()).isEqualTo("a?b?");
        assertThat(hostNamed("").name()).isEqualTo("?");
        assertThat(hostNamed(ID).name()).isEqualTo("?" + ID);
    }

    private static HostFacts hostNamed(String name) {
        return new HostFacts(
                name, "0.1.0", DeploymentMode.AGENT, "debian", "12", true, HostFacts.AIRGAP, List.of(), 5080, "");
    }
}
