package org.bowline.applications.plan;

import java.util.Set;
import org.bowline.api.plan.Plan;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.OperationData;
import org.bowline.applications.state.Request;

/**
 * An operation that is ready to be started.
 *
 * @param before the application's record, which must be unchanged when the operation starts
 * @param installedClaims the claims of the installed revision. The record lacks them if another Helm client created it
 */
public record Planned(Plan plan, Application before, Set<String> installedClaims, Request request, OperationData data) {
    /** Returns the record with all claims whose volumes the operation must keep. */
    public Application withClaims() {
        return before.withClaims(installedClaims).withClaims(data.claims().keySet());
    }
}
