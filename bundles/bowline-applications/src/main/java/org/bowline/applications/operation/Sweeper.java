package org.bowline.applications.operation;

import java.io.IOException;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.ApplicationData;
import org.bowline.applications.state.ApplicationSlice;
import org.bowline.applications.state.OperationData;
import org.bowline.driver.kubernetes.api.KubernetesAccess;

/**
 * Deletes the records and Secrets that have been unused in two consecutive sweeps. The time in between lets a new
 * operation be committed after its Secret is written. Not thread-safe.
 */
final class Sweeper {
    private final KubernetesAccess kubernetes;
    private final ApplicationSlice slice;
    private final ApplicationData data;
    private Set<Application> markedRecords = Set.of();
    private Set<String> markedData = Set.of();

    Sweeper(KubernetesAccess kubernetes, ApplicationSlice slice, ApplicationData data) {
        this.kubernetes = kubernetes;
        this.slice = slice;
        this.data = data;
    }

    /** Blocks on the API server, and returns whether something is waiting for the next sweep. */
    boolean sweep(Retention retention) throws IOException {
        sweepRecords(retention.goneApplications(
                kubernetes.state(), data.requireVolumes().current()));
        sweepData(retention.neededData());
        return !markedRecords.isEmpty() || !markedData.isEmpty();
    }

    private void sweepRecords(Set<Application> gone) throws IOException {
        for (Application application : gone) {
            if (markedRecords.contains(application)) {
                slice.replaceIdle(application, null);
            }
        }
        markedRecords = gone;
    }

    private void sweepData(Set<String> needed) throws IOException {
        for (String operation : markedData) {
            if (!needed.contains(operation)) {
                OperationData.delete(kubernetes.api(), operation);
            }
        }
        markedData = OperationData.list(kubernetes.state()).stream()
                .filter(operation -> !needed.contains(operation))
                .collect(Collectors.toSet());
    }
}
