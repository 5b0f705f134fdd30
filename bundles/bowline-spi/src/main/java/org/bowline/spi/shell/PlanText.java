package org.bowline.spi.shell;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bowline.api.plan.Plan;

/** Formats plans for the shell. */
public final class PlanText {
    private PlanText() {}

    /** Returns the plan as lines for {@link CommandOutput#line}. */
    public static List<String> lines(Plan plan) {
        List<String> lines = new ArrayList<>();
        lines.add(plan.title());
        Map<String, List<Plan.Change>> sections = plan.changes().stream()
                .collect(Collectors.groupingBy(Plan.Change::section, LinkedHashMap::new, Collectors.toList()));
        sections.forEach((heading, changes) -> {
            if (!heading.isEmpty()) {
                lines.add(heading + ":");
            }
            String indent = heading.isEmpty() ? "" : "  ";
            changes.forEach(change -> lines.add(indent + text(change)));
        });
        plan.stays().forEach(line -> lines.add("Unchanged: " + line));
        plan.warnings().forEach(line -> lines.add("Warning: " + line));
        plan.consents().forEach(consent -> lines.add("Needs consent (" + consent.name() + "): " + consent.what()));
        for (Plan.Missing missing : plan.missing()) {
            if (plan.missing().size() > 1 || !missing.host().isEmpty()) { // otherwise the command's error is enough
                lines.add("Missing: " + prefix(missing.host()) + CommandOutput.text(missing.reason()));
            }
        }
        return lines;
    }

    /** Returns a change as one line, without its section. */
    public static String text(Plan.Change change) {
        String note = change.note().isEmpty() ? "" : " (" + change.note() + ")";
        return prefix(change.subject()) + change.what() + note;
    }

    private static String prefix(String subject) {
        return subject.isEmpty() ? "" : subject + ": ";
    }
}
