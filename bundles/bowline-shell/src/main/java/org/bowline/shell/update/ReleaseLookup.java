package org.bowline.shell.update;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.update.ReleaseView;
import org.bowline.api.update.Updates;
import org.bowline.shell.content.ContentLookup;
import org.bowline.spi.shell.ServiceLookup;
import org.bowline.spi.shell.ServiceWait;
import org.bowline.spi.shell.UsageException;

/** Finds releases and describes their contents. */
final class ReleaseLookup {
    /** The maximum time a host needs to inspect a newly arrived release. */
    private static final Duration INSPECTION_TIMEOUT = Duration.ofSeconds(20);

    private ReleaseLookup() {}

    /**
     * Finds a release by digest, digest prefix, name and version, or unique name. If the catalog contains a release
     * that has not been inspected yet, this method waits a few seconds in case it is the requested one.
     *
     * @param words the arguments as typed
     * @throws UsageException if several releases match
     */
    static ReleaseView find(ServiceLookup services, List<String> words)
            throws RefusedException, UsageException, InterruptedException {
        String text = String.join(" ", words).strip().replaceAll("\\s+", " ");
        if (text.isEmpty()) {
            throw new UsageException("Specify a release. See --help.");
        }
        new ServiceWait<>(services, Updates.class, Updates::watch)
                .until(current -> canResolve(current.view().releases(), text), INSPECTION_TIMEOUT);
        Updates updates = services.find(Updates.class)
                .orElseThrow(() -> new RefusedException(Refusal.STARTING, "The update module is unavailable."));
        List<ReleaseView> found = updates.view().releases().stream()
                .filter(release -> matches(release, text))
                .toList();
        if (found.size() > 1) {
            throw new UsageException("%d releases match %s. Use %s.".formatted(found.size(), text, differences(found)));
        }
        if (found.isEmpty()) {
            throw new RefusedException(Refusal.CONTENT_UNKNOWN, "No release matches " + text + ". See update:list.");
        }
        return found.get(0);
    }

    /** Whether the query can be resolved now. A name without a version could also match a pending release. */
    private static boolean canResolve(List<ReleaseView> releases, String text) {
        return releases.stream().noneMatch(ReleaseLookup::isPending)
                || releases.stream()
                        .anyMatch(release ->
                                text.equals(title(release)) || ContentLookup.isDigest(release.digest(), text));
    }

    private static boolean isPending(ReleaseView release) {
        return release.name().isEmpty()
                && release.refused()
                        .filter(reason -> reason.refusal() == Refusal.CONTENT_NOT_HERE)
                        .isPresent();
    }

    private static boolean matches(ReleaseView release, String text) {
        return text.equals(release.name())
                || text.equals(title(release))
                || ContentLookup.isDigest(release.digest(), text);
    }

    /** Suggests how to distinguish the matching releases. */
    private static String differences(List<ReleaseView> found) {
        long titles = found.stream().map(ReleaseLookup::title).distinct().count();
        return titles == found.size()
                ? found.stream().map(ReleaseLookup::title).collect(Collectors.joining(" or "))
                : "a longer digest prefix (update:list -c version,digest)";
    }

    private static String title(ReleaseView release) {
        return release.name() + " " + release.version();
    }

    /** Describes a version change, such as {@code bowline-content 0.1.0 -> 0.1.1}. */
    static String change(ReleaseView.Part part) {
        return part.feature() + " " + part.describeChange();
    }
}
