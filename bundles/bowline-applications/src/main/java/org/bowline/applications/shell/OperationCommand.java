package org.bowline.applications.shell;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.Option;
import org.bowline.api.RefusedException;
import org.bowline.api.operation.Operation;
import org.bowline.applications.model.ApplicationPlan;
import org.bowline.applications.model.ApplicationPlan.Difference;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.state.ApplicationSlice;
import org.bowline.applications.status.StatusMonitor;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.ConfirmedCommand;

/** A command that shows a plan, starts the operation after confirmation, and waits for it. */
public abstract class OperationCommand extends ConfirmedCommand {
    private static final Duration POLL = Duration.ofMillis(500);

    @Option(name = "--no-wait", description = "Returns once the operation has started. Follow it with op:wait.")
    boolean noWait;

    /** Plans or starts the operation. */
    interface Change {
        ApplicationPlan apply(boolean dryRun) throws IOException;
    }

    /** Returns 0 if the operation succeeds. A failed operation is reported as a refusal. */
    final int execute(CommandOutput out, Change change) throws Exception {
        ApplicationPlan plan = change.apply(true);
        return confirmAndRun(out, new Preview(plan, lines(plan), plan.refused()), "Continue?", () -> {
            String id = change.apply(false).operation();
            return noWait ? "Started the operation " + id + "." : await(out, id);
        });
    }

    /** Looks the service up for each poll, so that the wait survives an update of the Kubernetes driver. */
    private String await(CommandOutput out, String id) throws IOException, InterruptedException {
        String shown = "";
        while (true) {
            Optional<ApplicationSlice> slice = services().find(ApplicationSlice.class);
            if (slice.isPresent()) {
                Operation operation = slice.get().operations().stream()
                        .filter(one -> one.id().equals(id))
                        .findFirst()
                        .orElseThrow(() -> new RefusedException(ApplicationRefusals.FAILED, "The cluster was deleted"));
                if (operation.status() == Operation.Status.FAILED) {
                    throw new RefusedException(
                            ApplicationRefusals.FAILED,
                            operation.reason().orElseThrow().detail());
                }
                if (operation.finished()) {
                    return operation.title() + ": completed.";
                }
                Operation.Step step = operation.steps().get(0);
                String progress = step.title() + ". " + step.message() + ".";
                if (!progress.equals(shown)) {
                    out.progress("%s", progress);
                    shown = progress;
                }
            }
            Thread.sleep(POLL.toMillis());
        }
    }

    final ReleaseName application(String id) throws RefusedException {
        return service(StatusMonitor.class).find(id).release();
    }

    private static List<String> lines(ApplicationPlan plan) {
        List<String> lines = new ArrayList<>();
        String versions = Stream.of(plan.fromVersion(), plan.toVersion())
                .filter(one -> !one.isEmpty())
                .collect(Collectors.joining(" -> "));
        lines.add("%s %s %s in the namespace %s"
                .formatted(CommandOutput.title(plan.action()), plan.name(), versions, plan.namespace()));
        if (!plan.signature().isEmpty()) {
            lines.add(plan.signature());
        }
        section(lines, "Images", plan.images().stream().map(OperationCommand::text));
        section(lines, "Values", plan.values().stream().map(OperationCommand::text));
        section(lines, "Restarts", plan.restarts().stream());
        section(lines, "Creates", plan.added().stream());
        section(lines, "Deletes", plan.removed().stream());
        section(
                lines,
                "Volumes",
                plan.volumes().stream()
                        .map(one -> "%s on %s (%s) is %s"
                                .formatted(
                                        one.claim(), one.hostName(), CommandOutput.size(one.bytes()), one.effect())));
        section(lines, "Missing images", plan.missingImages().stream());
        section(lines, "Warnings", plan.warnings().stream());
        return lines;
    }

    private static void section(List<String> lines, String title, Stream<String> items) {
        List<String> all = items.map(item -> "  " + item).toList();
        if (!all.isEmpty()) {
            lines.add(title + ":");
            lines.addAll(all);
        }
    }

    private static String text(Difference one) {
        return one.name() + ": " + (one.from().isEmpty() ? "" : one.from() + " -> ")
                + (one.to().isEmpty() ? "removed" : one.to());
    }
}
