package org.bowline.update.host;

import java.io.IOException;
import java.nio.file.Path;
import org.bowline.update.plan.InstalledAgent;
import org.bowline.update.release.ReleaseInstallations;
import org.bowline.update.state.DesiredReleases;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks which installation directory ("home") the agent is running from, and which one it should run from. A home is
 * either {@link #OWN} or an unpacked release, identified by its version. If the operator's version and the release's
 * version differ, the newer one is used. Used only by the {@code bowline-update} thread.
 */
public final class ActiveInstallation {
    /** The name of the installation directory that the operator unpacked. */
    public static final String OWN = "own";

    private static final Logger LOG = LoggerFactory.getLogger(ActiveInstallation.class);

    private final ReleaseInstallations releases;
    private final String running;
    private final InstalledAgent agent;
    private final Path own;
    private final String ownVersion;

    /**
     * @param running the name of the current installation directory
     * @param agent the agent in the current installation directory
     * @param own the path of the operator's installation directory
     */
    public ActiveInstallation(ReleaseInstallations releases, String running, InstalledAgent agent, Path own) {
        this.releases = releases;
        this.running = running;
        this.agent = agent;
        this.own = own;
        this.ownVersion = running.equals(OWN) ? agent.version() : versionOf(own);
    }

    /** Returns the version of the agent in the given directory, or the lowest possible version if it cannot be read. */
    private static String versionOf(Path own) {
        try {
            return InstalledAgent.read(own).version();
        } catch (IOException e) {
            LOG.warn("Cannot read the installation directory {}", own, e);
            return "0";
        }
    }

    /** Returns the name of the installation directory that the agent should run from. */
    String desired(DesiredReleases desired) {
        String version = desired.agent().orElse(agent.version());
        if (InstalledAgent.newer(ownVersion, version) && InstalledAgent.newer(ownVersion, agent.version())) {
            return OWN;
        }
        if (version.equals(agent.version())) {
            return running;
        }
        return desired.agentRelease().isEmpty() || !InstalledAgent.newer(version, ownVersion) ? OWN : version;
    }

    /** Returns the agent version in the given installation directory. */
    String version(String home) {
        if (runs(home)) {
            return agent.version();
        }
        return home.equals(OWN) ? ownVersion : home;
    }

    boolean runs(String home) {
        return home.equals(running);
    }

    /** Returns the agent in the given installation directory, which must already be unpacked. */
    InstalledAgent agent(String home) throws IOException {
        if (runs(home)) {
            return agent;
        }
        return InstalledAgent.read(home.equals(OWN) ? own : releases.directory(home));
    }

    /**
     * Returns the display name of an installation directory. The name includes the version, because the operator may
     * unpack a different version at any time.
     */
    String title(String home) {
        return home.equals(OWN) ? OWN + " " + ownVersion : home;
    }

    /**
     * Deletes the unpacked agent releases that are no longer needed for a rollback.
     *
     * @param next the installation directory that the agent should run from
     */
    void prune(String next) throws IOException {
        releases.prune(running, next);
    }
}
