package org.bowline.shell.update;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.bowline.api.ConditionWait;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.update.ReleaseView;
import org.bowline.api.update.UpdatePlan;
import org.bowline.api.update.Updates;
import org.bowline.shell.content.ContentLookup;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.UsageException;

/** Finds releases, and describes what is in them. */
final class ReleaseLookup {
    /** A host takes so long at most to look into a release that has just come to it. */
    private static final Duration LOOK = Duration.ofSeconds(20);

    private ReleaseLookup() {}

    /**
     * The release of that digest, of a digest that begins so, of that name and version, or the only one of that name.
     * Waits some seconds while one is listed that has no name yet: it may be meant.
     *
     * @param wanted words as they were typed
     * @throws UsageException if several are meant
     */
    static ReleaseView find(Updates updates, List<String> wanted)
            throws RefusedException, UsageException, InterruptedException {
        String text = String.join(" ", wanted).strip().replaceAll("\\s+", " ");
        if (text.isEmpty()) {
            throw new UsageException("Which release? Try --help.");
        }
        ConditionWait.until(updates::watch, () -> canTell(updates.view().releases(), text), LOOK);
        List<ReleaseView> found = updates.view().releases().stream()
                .filter(release -> isCalled(release, text))
                .toList();
        if (found.size() > 1) {
            throw new UsageException(
                    "%d releases are called %s: use %s.".formatted(found.size(), text, differences(found)));
        }
        if (found.isEmpty()) {
            throw new RefusedException(Refusal.CONTENT_UNKNOWN, "There is no release " + text + " in update:list.");
        }
        return found.get(0);
    }

    /** A name alone may be that of several. */
    private static boolean canTell(List<ReleaseView> releases, String text) {
        return releases.stream().noneMatch(ReleaseLookup::isComing)
                || releases.stream()
                        .anyMatch(release ->
                                text.equals(title(release)) || ContentLookup.isDigest(release.digest(), text));
    }

    private static boolean isComing(ReleaseView release) {
        return release.name().isEmpty()
                && release.refused()
                        .filter(why -> why.refusal() == Refusal.CONTENT_NOT_HERE)
                        .isPresent();
    }

    private static boolean isCalled(ReleaseView release, String text) {
        return text.equals(release.name())
                || text.equals(title(release))
                || ContentLookup.isDigest(release.digest(), text);
    }

    /** What tells them apart. */
    private static String differences(List<ReleaseView> found) {
        long titles = found.stream().map(ReleaseLookup::title).distinct().count();
        return titles == found.size()
                ? found.stream().map(ReleaseLookup::title).collect(Collectors.joining(" or "))
                : "more of the digest (update:list -c version,digest)";
    }

    private static String title(ReleaseView release) {
        return release.name() + " " + release.version();
    }

    /** Such as {@code bowline-content 0.1.0 -> 0.1.1}. */
    static String change(ReleaseView.Part part) {
        String now = part.now().map(version -> version + " -> ").orElse("");
        String replaced =
                part.replaces().map(other -> " in the place of " + other).orElse("");
        String then = part.version().isEmpty() ? "removed" : part.version();
        return part.feature() + " " + now + then + replaced;
    }

    /** What a rollout would do, for people. */
    static List<String> lines(UpdatePlan plan) {
        List<String> lines = new ArrayList<>();
        lines.add(plan.title() + ", " + CommandOutput.text(plan.grade()) + ":");
        plan.parts().forEach(part -> lines.add("  " + change(part) + ", " + CommandOutput.text(part.grade())));
        if (!plan.restarts().isEmpty()) {
            lines.add("Also restarts: " + String.join(", ", plan.restarts()));
        }
        for (UpdatePlan.Step step : plan.steps()) {
            String wave = step.wave() == 0 ? "Canary" : "Wave " + step.wave();
            lines.add(wave + ": " + step.name()
                    + step.note().map(text -> ": " + text).orElse(""));
        }
        plan.stays().forEach(line -> lines.add("Stays: " + line));
        return lines;
    }
}
