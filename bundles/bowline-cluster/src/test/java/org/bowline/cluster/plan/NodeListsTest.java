package org.bowline.cluster.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeListsTest {
    @Test
    void aNodeNameIsALowerCaseDnsLabel() {
        assertThat(NodeLists.nodeName("Edge_1.example.com", Set.of())).isEqualTo("edge-1-example-com");
        assertThat(NodeLists.nodeName(" Büro (Süd) ", Set.of())).isEqualTo("buro-sud");
        assertThat(NodeLists.nodeName("東京", Set.of())).isEqualTo("node");
        assertThat(NodeLists.nodeName("a".repeat(62) + " b", Set.of())).isEqualTo("a".repeat(62));
    }

    @Test
    void aNameThatIsTakenGetsASuffixWithinTheLengthLimit() {
        assertThat(NodeLists.nodeName("Edge", Set.of("edge", "edge-2"))).isEqualTo("edge-3");
        assertThat(NodeLists.nodeName("a".repeat(70), Set.of("a".repeat(63)))).isEqualTo("a".repeat(61) + "-2");
    }
}
