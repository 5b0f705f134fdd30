package org.bowline.driver.kubernetes.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.bowline.base.json.Json;
import org.bowline.driver.kubernetes.model.EtcdState;
import org.junit.jupiter.api.Test;

class EtcdTest {
    private static EtcdState state(String fields) {
        String json = "{'header':{'member_id':'7'}" + fields + "}";
        return Json.parse(json.replace('\'', '"'), Etcd.Status.class)
                .orElseThrow()
                .state();
    }

    @Test
    void theStateFollowsFromTheGatewaysStatus() {
        assertThat(state("")).isEqualTo(EtcdState.NO_QUORUM);
        assertThat(state(",'leader':'0','errors':['no leader']")).isEqualTo(EtcdState.NO_QUORUM);
        assertThat(state(",'leader':'7'")).isEqualTo(EtcdState.LEADER);
        assertThat(state(",'leader':'8','errors':[]")).isEqualTo(EtcdState.FOLLOWER);
        assertThat(state(",'leader':'8','isLearner':true")).isEqualTo(EtcdState.LEARNER);
        assertThat(state(",'leader':'7','errors':['NOSPACE']")).isEqualTo(EtcdState.ALARM);
    }
}
