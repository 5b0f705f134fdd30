package org.bowline.applications.plan;

import java.util.List;
import org.bowline.api.Reason;
import org.bowline.api.plan.Plan;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Rendered.Resource;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.state.ReleaseState;
import org.bowline.applications.status.PodRollout;

/** Describes a restart, a stop or a start. Pure functions. */
final class SwitchPlan {
    private SwitchPlan() {}

    static Plan.Builder of(Action action, ReleaseState state, Revision current, PodRollout pods) {
        ReleaseName release = state.application().release();
        Rendered chart = current.rendered();
        Plan.Builder plan = Plan.titled(action.title(release, current.version()));
        plan.basedOn("revision " + current.number());
        if (chart.workloads().isEmpty()) {
            return plan.refuse(new Reason(
                    ApplicationRefusals.NO_WORKLOADS,
                    "The chart of " + release.name() + " has no Deployment, StatefulSet or DaemonSet"));
        }
        if (action != Action.STOP && state.isUnreverted()) {
            return plan.refuse(new Reason(
                    ApplicationRefusals.CHANGE_INCOMPLETE,
                    "The objects of " + release.name() + " may belong to different revisions"));
        }
        if (action == Action.RESTART && pods.hasStoppedWorkloads()) {
            return plan.refuse(new Reason(ApplicationRefusals.STOPPED, release.name() + " has no pods to restart"));
        }
        for (Resource object : action == Action.RESTART ? chart.workloads() : chart.stoppable()) {
            plan.change(object.kind() + " " + object.name(), effect(action, object));
        }
        if (action == Action.STOP) {
            plan.warning(release.name() + " is unavailable until you start it, and raises no alerts in the meantime");
        }
        if (action == Action.RESTART) {
            plan.warning("A workload with only one pod may be unavailable until its new pod is ready");
        }
        List<String> others = pods.otherPods(release.namespace());
        if (action != Action.START && !others.isEmpty()) {
            plan.stays("Other pods in the namespace, such as " + others.get(0) + ", keep running.");
        }
        return plan.stays("The version, the values and the data are kept.");
    }

    private static String effect(Action action, Resource object) {
        return switch (action) {
            case STOP -> object.isWorkload() ? "stops" : "is suspended";
            case START -> object.isWorkload() ? "starts" : "is resumed";
            default -> "gets new pods";
        };
    }
}
