package org.bowline.applications.operation;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.applications.state.ApplicationData;
import org.bowline.applications.state.Phase;
import org.bowline.applications.state.Task;
import org.bowline.base.operation.Outcome;
import org.bowline.base.operation.StepAttempt;
import org.bowline.volumes.api.Volumes.Volume;

/** Performs {@link Phase#ERASE}. Blocks on the API server and on the hosts of the volumes. */
record Erasure(ApplicationData volumes, Claims claims) {
    /** A replaced volume is often on a dead host, which must not keep the others from being erased. */
    Outcome<Task> perform(Task task, StepAttempt attempt) throws IOException {
        List<String> failures = new ArrayList<>();
        for (Volume volume : volumes.requireVolumes().currentAndReplaced()) {
            if (task.request().erase().contains(volume.id())) {
                try {
                    if (claims.delete(volume, task.request().timeout(), attempt)) {
                        volumes.requireVolumes()
                                .erase(volume.id(), task.request().actor());
                    } else {
                        failures.add(
                                "A pod or a finalizer still holds the claim %s. Remove it, then run volume:delete %s"
                                        .formatted(volume.claimName(), volume.id()));
                    }
                } catch (RefusedException e) {
                    String failure = "A volume of %s was not erased on %s: %s"
                            .formatted(volume.claimName(), volume.hostName(), e.detail());
                    if (isTransient(e)) {
                        throw new IOException("The release was deleted. " + failure, e);
                    }
                    failures.add("%s. %s Then run volume:delete %s"
                            .formatted(failure, e.reason().fix(), volume.id()));
                }
            }
        }
        return failures.isEmpty()
                ? Outcome.next(task.at(Phase.RECORD))
                : Outcome.failed("The release was deleted. " + String.join(". ", failures));
    }

    /** The core's refusals, such as a lost quorum, and an outage of the API server are worth a retry. */
    private static boolean isTransient(RefusedException failure) {
        return failure.refusal() instanceof Refusal || failure.refusal().status() == HttpURLConnection.HTTP_UNAVAILABLE;
    }
}
