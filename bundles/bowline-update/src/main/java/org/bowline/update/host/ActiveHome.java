package org.bowline.update.host;

import java.io.IOException;
import java.nio.file.Path;
import org.bowline.update.plan.InstalledProduct;
import org.bowline.update.release.ReleaseHomes;
import org.bowline.update.state.WantedReleases;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which home this host runs, and which it shall run: {@link #OWN}, the one that its operator unpacked, or that of a
 * release, named by its version. Of the operator's and the group's the newer one runs. Only the thread of the module
 * uses it.
 */
public final class ActiveHome {
    /** The home that the operator unpacked. */
    public static final String OWN = "own";

    private static final Logger LOG = LoggerFactory.getLogger(ActiveHome.class);

    private final ReleaseHomes releases;
    private final String running;
    private final InstalledProduct product;
    private final Path own;
    private final String ownVersion;

    /**
     * @param running name of the home that runs
     * @param product what it brings
     * @param own where the operator's is
     */
    public ActiveHome(ReleaseHomes releases, String running, InstalledProduct product, Path own) {
        this.releases = releases;
        this.running = running;
        this.product = product;
        this.own = own;
        this.ownVersion = running.equals(OWN) ? product.version() : versionOf(own);
    }

    /** A home that cannot be read counts as the oldest. */
    private static String versionOf(Path own) {
        try {
            return InstalledProduct.read(own).version();
        } catch (IOException e) {
            LOG.warn("The home of this host's operator, {}, cannot be read", own, e);
            return "0";
        }
    }

    /** The name of the home that shall run. */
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

    /** The version of what that home brings. */
    String version(String home) {
        if (runs(home)) {
            return product.version();
        }
        return home.equals(OWN) ? ownVersion : home;
    }

    boolean runs(String home) {
        return home.equals(running);
    }

    /** The product in that home, which must be unpacked. */
    InstalledProduct product(String home) throws IOException {
        if (runs(home)) {
            return product;
        }
        return InstalledProduct.read(home.equals(OWN) ? own : releases.home(home));
    }

    /** The home with its version, because the operator may unpack another one. */
    String title(String home) {
        return home.equals(OWN) ? OWN + " " + ownVersion : home;
    }

    /**
     * Deletes the homes of releases that nobody comes back to.
     *
     * @param next from which the host shall run
     */
    void prune(String next) throws IOException {
        releases.prune(running, next);
    }
}
