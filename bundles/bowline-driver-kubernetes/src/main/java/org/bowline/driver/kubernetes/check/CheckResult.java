package org.bowline.driver.kubernetes.check;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.bowline.api.Reason;
import org.bowline.driver.kubernetes.model.CheckReport;
import org.bowline.driver.kubernetes.status.KubernetesStatus;

/**
 * The result of {@code cluster:check}.
 *
 * @param problems why checks have failed or could not run; empty if the cluster has passed
 */
public record CheckResult(List<Node> nodes, List<Reason> problems) {
    /**
     * @param network the state of each network check
     * @param volume skipped on a node that accepts no pods
     */
    public record Node(String hostName, List<KubernetesStatus.Check> network, CheckReport.State volume) {
        /** Returns the state of one network check. */
        public CheckReport.State state(CheckReport.Check check) {
            return network.stream()
                    .filter(one -> one.name() == check)
                    .map(KubernetesStatus.Check::state)
                    .findFirst()
                    .orElse(CheckReport.State.UNKNOWN);
        }
    }

    @JsonProperty
    public boolean passed() {
        return problems.isEmpty();
    }
}
