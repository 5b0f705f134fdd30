package org.bowline.applications.plan;

import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Rendered.Resource;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationRefusals;

/**
 * Tells a plan how a change affects a stopped application. Its installed revision must not run in the meantime, because
 * it could migrate data that the user has just restored. Performs no I/O.
 */
final class StoppedCheck {
    private StoppedCheck() {}

    /** A rollback skips its hooks and is never refused, so that it remains possible after a failed change. */
    static void check(PlanBuilder plan, Rendered to) {
        String name = plan.release().name();
        plan.basedOn("stopped");
        plan.warn(
                name
                        + " is stopped, and starts with this change. If the change fails, it is stopped again and not rolled back");
        if (plan.action() == Action.ROLLBACK) {
            if (to.resources().stream().anyMatch(one -> one.isHookOf(Action.ROLLBACK))) {
                plan.warn("The chart's rollback hooks are skipped, because they may need a running application");
            }
            return;
        }
        for (Resource hook : to.resources()) {
            if (hook.runsBefore(plan.action())) {
                plan.refuse(
                        ApplicationRefusals.HOOK_NEEDS_START,
                        "The chart first runs a %s as a pre-upgrade hook, which may need the pods of %s"
                                .formatted(hook.kind(), name));
            }
        }
    }
}
