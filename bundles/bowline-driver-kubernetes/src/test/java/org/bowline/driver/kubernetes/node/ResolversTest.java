package org.bowline.driver.kubernetes.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ResolversTest {
    private static Resolvers parse(String text) {
        return Resolvers.parse(text.lines().toList());
    }

    @Test
    void podsGetTheReachableServersAndTheLastSearchList() {
        Resolvers resolvers = parse("""
                # nameserver 192.0.2.9
                domain old.example
                nameserver 127.0.0.53
                nameserver 192.0.2.1 # primary

                nameserver fe80::1%eth0
                nameserver 192.0.2.2
                search plant.example. . a..b example
                """);

        assertThat(resolvers.resolvConf())
                .isEqualTo("nameserver 192.0.2.1\nnameserver 192.0.2.2\nsearch plant.example example\n");
        assertThat(resolvers.corefile())
                .contains(" cluster.local.plant.example cluster.local.example {")
                .endsWith("forward . 192.0.2.1 192.0.2.2\n");
    }

    @Test
    void withoutAServerNothingIsSearchedOrForwarded() {
        Resolvers resolvers = parse("nameserver 127.0.0.1\nsearch plant.example");

        assertThat(resolvers.resolvConf()).isEmpty();
        assertThat(resolvers.corefile()).startsWith("#");
    }
}
