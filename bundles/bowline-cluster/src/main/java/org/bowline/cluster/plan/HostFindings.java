package org.bowline.cluster.plan;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.bowline.api.cluster.Preflight;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Plan;

/**
 * The preflight results of the hosts in a plan, formatted for display. A finding reported by every host concerns the
 * content itself, so it is shown only once. Other findings are shown with the host name.
 *
 * @param wholeCluster whether every node was checked. A single host's findings are attributed to that host only if the
 *     cluster has other nodes
 */
record HostFindings(GroupView view, Map<HostId, Preflight> byHost, boolean wholeCluster) {
    /**
     * Returns a description of what the host would run, to be appended to a sentence, or an empty string if the host
     * reported nothing.
     */
    String runs(HostId host) {
        String runs = byHost.getOrDefault(host, Preflight.PASSED).runs();
        return runs.isEmpty() ? "" : ". " + runs;
    }

    List<Plan.Missing> missing() {
        return named(Preflight::missing, Plan.Missing::new);
    }

    List<String> warnings() {
        return named(Preflight::warnings, (host, warning) -> host.isEmpty() ? warning : host + ": " + warning);
    }

    private <T, R> List<R> named(Function<Preflight, List<T>> part, BiFunction<String, T, R> line) {
        Set<R> lines = new LinkedHashSet<>();
        byHost.forEach((host, found) -> {
            for (T one : part.apply(found)) {
                boolean everywhere = (byHost.size() > 1 || wholeCluster)
                        && byHost.values().stream()
                                .allMatch(other -> part.apply(other).contains(one));
                lines.add(line.apply(everywhere ? "" : view.name(host), one));
            }
        });
        return List.copyOf(lines);
    }
}
