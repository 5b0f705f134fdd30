package org.bowline.content.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.identity.HostId;
import org.junit.jupiter.api.Test;

/** Hosts are represented by letters, and {@code "b<a"} means that b fetches from a. */
class ChainTest {
    private static HostId id(int letter) {
        return new HostId(Character.toString(letter).repeat(HostId.LENGTH));
    }

    private static Set<HostId> ids(String letters) {
        return letters.chars().mapToObj(ChainTest::id).collect(Collectors.toSet());
    }

    private static Chain chain(char self, String others, String holders, String... fetching) {
        Map<HostId, HostId> sources = new HashMap<>();
        for (String pair : fetching) {
            sources.put(id(pair.charAt(0)), id(pair.charAt(2)));
        }
        return new Chain(id(self), ids(others), ids(holders), sources);
    }

    @Test
    void eachHostFetchesFromItsPredecessorInTheRing() {
        assertThat(chain('d', "abc", "c").source()).contains(id('c'));
        assertThat(chain('a', "bcd", "c").source()).contains(id('d'));
        assertThat(chain('b', "acd", "c").source()).contains(id('a'));
    }

    @Test
    void relaysAreCountedBackToTheNearestHolder() {
        assertThat(chain('d', "abc", "c").relaysBefore()).isZero();
        assertThat(chain('b', "acde", "c").relaysBefore()).isEqualTo(3);
    }

    @Test
    void thereIsNoChainWithoutAnEligibleHolder() {
        assertThat(chain('b', "ad", "c").source()).isEmpty();
    }

    @Test
    void aLateHostJoinsTheEndOfTheChain() {
        assertThat(chain('c', "abde", "a", "b<a", "d<b", "e<d").source()).contains(id('e'));
    }

    @Test
    void theSuccessorOfADeadHostTakesItsPlace() {
        assertThat(chain('d', "abe", "a", "b<a", "c<b", "e<d").source()).contains(id('b'));
    }

    @Test
    void aHostNeverFetchesFromADownstreamHost() {
        assertThat(chain('c', "abd", "a", "b<c", "d<b").source()).contains(id('a'));
    }

    @Test
    void ifTwoHostsShareASourceTheShorterChainMovesBehindTheLongerOne() {
        String[] fetching = {"b<a", "c<a", "d<c", "e<d"};

        assertThat(chain('b', "acde", "a", fetching).endOfOtherChain(id('a'))).contains(id('e'));
        assertThat(chain('c', "abde", "a", fetching).endOfOtherChain(id('a'))).isEmpty();
    }

    @Test
    void hostsThatShareASourceFormAChainInOneStep() {
        String[] fetching = {"b<a", "c<a", "d<a"};

        assertThat(chain('d', "abc", "a", fetching).endOfOtherChain(id('a'))).isEmpty();
        assertThat(chain('c', "abd", "a", fetching).endOfOtherChain(id('a'))).contains(id('d'));
        assertThat(chain('b', "acd", "a", fetching).endOfOtherChain(id('a'))).contains(id('c'));
    }

    @Test
    void anAvoidedHostDoesNotPreventJoiningTheChain() {
        String[] fetching = {"b<a", "c<a", "d<c", "e<d"};

        assertThat(chain('b', "ace", "a", fetching).endOfOtherChain(id('a'))).contains(id('e'));
        assertThat(chain('b', "ade", "a", fetching).endOfOtherChain(id('a'))).contains(id('e'));
    }

    @Test
    void aSlowSourceIsComparedWithItsOwnSource() {
        assertThat(chain('d', "abc", "a", "b<a", "c<b").alternativeTo(id('c'))).contains(id('b'));
    }

    @Test
    void aSourceThatMisreportsItsOwnSourceIsComparedWithAHolder() {
        assertThat(chain('d', "abc", "a", "c<c").alternativeTo(id('c'))).contains(id('a'));
        assertThat(chain('d', "abc", "a", "c<b", "b<c").alternativeTo(id('c'))).contains(id('a'));
        assertThat(chain('d', "abce", "a", "c<e", "e<d").alternativeTo(id('c'))).contains(id('a'));
    }
}
