package org.bowline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class OneCommandTest {
    @Test
    void whatIsTypedIsNotShownWhereASecretIsAskedFor() {
        assertThat(asks("site:config-set", "bowline.proxy", "password=-", "-y")).isTrue();
        assertThat(asks("site:config-set bowline.proxy password=- -y")).isTrue();
        assertThat(asks("site:config-set bowline.proxy password=-")).isTrue();
        assertThat(asks("site:config-set", "bowline.proxy", "user=a-b")).isFalse();
        assertThat(asks("user:add", "ann")).isTrue();
        assertThat(asks("user:reset ann")).isTrue();
        assertThat(asks("user:remove", "ann")).isFalse();
    }

    private static boolean asks(String... words) {
        return SingleCommand.asksForSecret(List.of(words));
    }
}
