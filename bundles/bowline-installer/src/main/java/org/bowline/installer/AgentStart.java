package org.bowline.installer;

import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.bowline.base.installer.FallbackSet;
import org.bowline.base.installer.FeatureVersions;
import org.bowline.base.installer.InstallPhase;
import org.bowline.base.installer.InstallRequest;
import org.bowline.base.installer.InstallerState;

/**
 * Recovers the state of the previous run and checks that the current startup completes, since a faulty module could
 * hang or crash the JVM every time it is activated. Not thread-safe.
 */
final class AgentStart {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);

    /** The startup timeout when Karaf's cache is empty and all modules must be installed first. */
    static final Duration MAX_TIMEOUT = Duration.ofMinutes(3);

    private final InstalledFeatures karaf;
    private final FeatureInstaller changes;
    private final UpdateFolder folder;
    private final AgentInstallations installations;
    private final InstallerClock time;
    private final String agentVersion;
    private final Duration startedAt;
    private boolean counted; // whether this start has been recorded on disk

    /** @param agentVersion the agent version; state saved by another version is discarded */
    AgentStart(
            InstalledFeatures karaf,
            FeatureInstaller changes,
            UpdateFolder folder,
            AgentInstallations installations,
            InstallerClock time,
            String agentVersion) {
        this.karaf = karaf;
        this.changes = changes;
        this.folder = folder;
        this.installations = installations;
        this.time = time;
        this.agentVersion = agentVersion;
        this.startedAt = time.elapsed();
    }

    /**
     * Monitors startup while a request from the previous run is unfinished, and counts this start as an attempt.
     *
     * @throws RestartRequiredException if startup takes too long, or too many starts have crashed
     */
    void check(InstallerState open) throws RestartRequiredException {
        Duration limit = open.features().isEmpty() ? MAX_TIMEOUT : DEFAULT_TIMEOUT;
        if (isPast(limit)) {
            throw new RestartRequiredException(
                    "the updated agent did not start within " + limit.toSeconds() + " s", false);
        }
        if (counted || installations.onTrial(open.requestId())) {
            return;
        }
        if (open.attempts() > InstallerStateMachine.MAX_ATTEMPTS) {
            throw new RestartRequiredException("the updated agent crashed repeatedly during startup", false);
        }
        folder.write(open.withAttempts(open.attempts() + 1));
        counted = true;
    }

    boolean isPast(Duration limit) {
        return time.elapsed().minus(startedAt).compareTo(limit) > 0;
    }

    /**
     * Returns the state with the attempt count decremented, because this start will be counted again when the request
     * is resumed.
     */
    InstallerState uncounted(InstallerState now) {
        return counted ? now.withAttempts(now.attempts() - 1) : now;
    }

    /**
     * Returns the state saved by the previous run, if that run used the same agent version or requested a switch to
     * this version. Otherwise, returns a new state based on the installed features.
     *
     * @param id the ID of the current request
     * @param file the contents of the request file
     */
    InstallerState loadState(String id, Properties file) {
        Optional<InstallerState> read = folder.state();
        if (read.isPresent() && (isSameVersion(read.get()) || movedHere(read.get(), id, file))) {
            return read.get();
        }
        FeatureVersions features = changes.installed(FeatureVersions.NONE);
        FeatureVersions active = karaf.snapshot(Set.of()).active(Set.of());
        FallbackSet fallback = new FallbackSet(agentVersion, features, active, Set.of());
        return new InstallerState(id, InstallPhase.IDLE, "", time.now(), features, fallback, 0);
    }

    boolean isSameVersion(InstallerState one) {
        return one.fallback().agentVersion().equals(agentVersion);
    }

    private boolean movedHere(InstallerState one, String id, Properties file) {
        String home = InstallRequest.installationOf(file);
        return one.phase().isUnfinished()
                && one.requestId().equals(id)
                && !home.isEmpty()
                && installations.runsFrom(home);
    }
}
