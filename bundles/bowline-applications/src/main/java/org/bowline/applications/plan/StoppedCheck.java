package org.bowline.applications.plan;

import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Rendered.Resource;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.status.PodRollout;

/**
 * Tells a plan how a change affects a stopped application. Its installed revision must not run in the meantime, because
 * it could migrate data that the user has just restored. Performs no I/O.
 */
final class StoppedCheck {
    private StoppedCheck() {}

    /**
     * A rollback skips its hooks, so that it remains possible after a failed change.
     *
     * @param installed the workloads of the installed revision
     */
    static void check(PlanBuilder plan, PodRollout installed, Rendered to) {
        String name = plan.release().name();
        plan.markStopped();
        plan.warn(
                name
                        + " is stopped, and starts with this change. If the change fails, it is stopped again and not rolled back");
        for (Resource workload : to.workloads()) {
            if (workload.heldBack() || installed.isHeldBackManually(workload.key())) {
                plan.refuse(
                        ApplicationRefusals.NEEDS_START,
                        "The %s %s is paused or has a partition, so it would start pods of the installed revision"
                                .formatted(workload.kind(), workload.name()));
            }
        }
        if (plan.action() == Action.ROLLBACK) {
            if (to.resources().stream().anyMatch(one -> one.isHookOf(Action.ROLLBACK))) {
                plan.warn("The chart's rollback hooks are skipped, because they may need a running application");
            }
            return;
        }
        for (Resource hook : to.resources()) {
            if (hook.runsBefore(plan.action())) {
                plan.refuse(
                        ApplicationRefusals.NEEDS_START,
                        "The chart first runs a %s as a pre-upgrade hook, which may need the pods of %s"
                                .formatted(hook.kind(), name));
            }
        }
    }
}
