package org.bowline.driver.kubernetes.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.THIRD;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.plan.Plan;
import org.bowline.driver.kubernetes.model.ClusterHosts;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.junit.jupiter.api.Test;

class RecoveryRulesTest {
    @Test
    void aPlanNamesTheReachableNodesThatMayHaveNewerData() throws IOException {
        TestCluster cluster = new TestCluster();
        cluster.powerOff(THIRD);
        ClusterHosts hosts = cluster.seenFrom(FIRST);

        Plan plan = RecoveryRules.plan(
                RecoveryRules.decide(hosts, "", 0, "boot"),
                new Seed.State(hosts, true, Map.of(), Optional.empty()),
                false);

        assertThat(plan.warnings())
                .filteredOn(warning -> warning.contains("newer data"))
                .singleElement()
                .asString()
                .startsWith("host-b ");
    }
}
