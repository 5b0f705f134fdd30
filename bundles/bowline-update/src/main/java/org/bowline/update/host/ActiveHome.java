package org.bowline.update.host;

import java.io.IOException;
import java.nio.file.Path;
import org.bowline.update.plan.InstalledProduct;
import org.bowline.update.release.ReleaseHomes;
import org.bowline.update.state.WantedReleases;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks which installation directory ("home") this host runs from, and which it should run from. A home is either
 * {@link #OWN} or a release, named by its version. If they differ, the newer version is used. Used only by the
 * {@code bowline-update} thread.
 */
public final class ActiveHome {
    /** The name of the installation directory that the operator unpacked. */
    public static final String OWN = "own";

    private static final Logger LOG = LoggerFactory.getLogger(ActiveHome.class);

    private final ReleaseHomes releases;
    private final String running;
    private final InstalledProduct product;
    private final Path own;
    private final String ownVersion;

    /**
     * @param running the name of the current installation directory
     * @param product the agent in the current installation directory
     * @param own the path of the operator's installation directory
     */
    public ActiveHome(ReleaseHomes releases, String running, InstalledProduct product, Path own) {
        this.releases = releases;
        this.running = running;
        this.product = product;
        this.own = own;
        this.ownVersion = running.equals(OWN) ? product.version() : versionOf(own);
    }

    /** Returns the agent version in the directory. An unreadable directory is treated as the oldest version. */
    private static String versionOf(Path own) {
        try {
            return InstalledProduct.read(own).version();
        } catch (IOException e) {
            LOG.warn("Cannot read the installation directory {}", own, e);
            return "0";
        }
    }

    /** Returns the name of the installation directory that the agent should run from. */
    String wanted(WantedReleases want) {
        String version = want.agent().orElse(product.version());
        if (InstalledProduct.newer(ownVersion, version) && InstalledProduct.newer(ownVersion, product.version())) {
            return OWN;
        }
        if (version.equals(product.version())) {
            return running;
        }
        return want.home().isEmpty() || !InstalledProduct.newer(version, ownVersion) ? OWN : version;
    }

    /** Returns the agent version in the given installation directory. */
    String version(String home) {
        if (runs(home)) {
            return product.version();
        }
        return home.equals(OWN) ? ownVersion : home;
    }

    boolean runs(String home) {
        return home.equals(running);
    }

    /** Returns the agent in the given installation directory, which must already be unpacked. */
    InstalledProduct product(String home) throws IOException {
        if (runs(home)) {
            return product;
        }
        return InstalledProduct.read(home.equals(OWN) ? own : releases.home(home));
    }

    /** Returns a name that includes the version, because the operator may unpack a different version at any time. */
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
