package org.bowline.testkit;

import java.util.List;
import org.bowline.api.plan.Plan;

/** Formats the changes in a plan for assertions. */
public final class PlanLines {
    private PlanLines() {}

    /** Returns the changes in a section as {@code subject: what}, without their notes. */
    public static List<String> of(Plan plan, String section) {
        return plan.changes().stream()
                .filter(change -> change.section().equals(section))
                .map(change -> change.subject() + ": " + change.what())
                .toList();
    }
}
