package org.bowline.installer;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bowline.base.thread.Backoff;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Declarative Services never starts a component again whose activation failed, such as on a full disk. This restarts it
 * with growing pauses, and says why it fails. One thread calls it.
 */
final class FailedComponentRestarter {
    private static final Logger LOG = LoggerFactory.getLogger(FailedComponentRestarter.class);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(15);

    /** The failure of a component that only waits for another failed one. */
    private static final String CONSEQUENCE = "Unable to get service for reference";

    private final InstalledFeatures karaf;
    private final Path base;
    private final Backoff backoff;
    private String logged = "";

    /** @param base the agent's folder, for advice about its disk */
    FailedComponentRestarter(InstalledFeatures karaf, InstallerClock time, Path base) {
        this.karaf = karaf;
        this.backoff = new Backoff(() -> time.elapsed().toNanos(), FIRST_PAUSE, LONGEST_PAUSE);
        this.base = base;
    }

    /**
     * Has those try again that are due.
     *
     * @param look at the modules
     * @return why, for people; empty if nothing failed
     */
    String retry(ComponentSnapshot look) {
        Map<String, String> failed = new TreeMap<>();
        look.components().forEach((name, componentStatus) -> {
            if (componentStatus.failed()) {
                failed.put(name, componentStatus.failure());
            }
        });
        Map<String, String> causes = new TreeMap<>(failed);
        causes.values().removeIf(reason -> reason.contains(CONSEQUENCE));
        String reasons =
                FailureReasons.withFix(causes.values().stream().distinct().collect(Collectors.joining("; ")), base);
        log(reasons, causes);
        if (failed.isEmpty()) {
            backoff.reset();
        } else if (backoff.isDue()) {
            karaf.restart(causes.isEmpty() ? failed.keySet() : causes.keySet());
            backoff.failed();
        }
        return reasons;
    }

    private void log(String reasons, Map<String, String> causes) {
        if (reasons.equals(logged)) {
            return;
        }
        if (!reasons.isEmpty()) {
            LOG.error("The agent is not whole: {}. Mended, it goes on by itself", reasons);
            causes.keySet().forEach(name -> LOG.warn("{}: {}", name, karaf.causes(name)));
        } else {
            LOG.info("What failed before works now");
        }
        logged = reasons;
    }
}
