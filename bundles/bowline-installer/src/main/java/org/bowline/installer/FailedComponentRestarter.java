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
 * Restarts components that failed to activate (for example, because the disk was full) and reports the cause.
 * Declarative Services never retries them on its own. Retries use exponential backoff. Not thread-safe.
 */
final class FailedComponentRestarter {
    private static final Logger LOG = LoggerFactory.getLogger(FailedComponentRestarter.class);
    private static final Duration INITIAL_DELAY = Duration.ofSeconds(1);
    private static final Duration MAX_DELAY = Duration.ofSeconds(15);

    /** The error message of a component that failed only because one of its dependencies failed. */
    private static final String CONSEQUENCE = "Unable to get service for reference";

    private final InstalledFeatures karaf;
    private final Path base;
    private final Backoff backoff;
    private String logged = "";

    /** @param base the base directory, which is named in suggested fixes */
    FailedComponentRestarter(InstalledFeatures karaf, InstallerClock time, Path base) {
        this.karaf = karaf;
        this.backoff = new Backoff(() -> time.elapsed().toNanos(), INITIAL_DELAY, MAX_DELAY);
        this.base = base;
    }

    /**
     * Restarts the failed components if the backoff delay has elapsed.
     *
     * @param snapshot the current state of the modules
     * @return the human-readable causes; empty if no component has failed
     */
    String retry(ComponentSnapshot snapshot) {
        Map<String, String> failed = new TreeMap<>();
        snapshot.components().forEach((name, componentStatus) -> {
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
            backoff.recordFailure();
        }
        return reasons;
    }

    private void log(String reasons, Map<String, String> causes) {
        if (reasons.equals(logged)) {
            return;
        }
        if (!reasons.isEmpty()) {
            LOG.error("Some components failed to start: {}. They will be restarted once the cause is fixed", reasons);
            causes.keySet().forEach(name -> LOG.warn("{}: {}", name, karaf.causes(name)));
        } else {
            LOG.info("All previously failed components have recovered");
        }
        logged = reasons;
    }
}
