package org.bowline.applications.plan;

import org.bowline.api.plan.Plan;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.OperationData;
import org.bowline.applications.state.Request;

/**
 * An operation that is ready to be started.
 *
 * @param before the application's record, which must be unchanged when the operation starts
 */
public record Planned(Plan plan, Application before, Request request, OperationData data) {}
