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
 * One start of the agent: what the last one left, and whether this one comes up. A module may hang in its activation,
 * or end the JVM there, at every start and before all else. One thread calls it.
 */
final class AgentStart {
    private static final Duration USUAL = Duration.ofSeconds(60);

    /** Without Karaf's cache all modules are installed first. */
    static final Duration LONGEST = Duration.ofSeconds(180);

    private final InstalledFeatures karaf;
    private final FeatureInstaller changes;
    private final UpdateFolder folder;
    private final AgentHomes homes;
    private final InstallerClock time;
    private final String product;
    private final Duration born;
    private boolean counted; // on the disk

    /** @param product version of the product: of another one nothing is kept */
    AgentStart(
            InstalledFeatures karaf,
            FeatureInstaller changes,
            UpdateFolder folder,
            AgentHomes homes,
            InstallerClock time,
            String product) {
        this.karaf = karaf;
        this.changes = changes;
        this.folder = folder;
        this.homes = homes;
        this.time = time;
        this.product = product;
        this.born = time.elapsed();
    }

    /**
     * Looks after an order that was open when the agent ended; counts this start.
     *
     * @throws RestartRequiredException if it takes too long, or if too many such starts ended early
     */
    void check(InstallerState open) throws RestartRequiredException {
        Duration limit = open.features().isEmpty() ? LONGEST : USUAL;
        if (isPast(limit)) {
            throw new RestartRequiredException(
                    "the agent did not come up with it in " + limit.toSeconds() + " s", false);
        }
        if (counted || homes.onTrial(open.order())) {
            return;
        }
        if (open.tries() > InstallerStateMachine.TRIES) {
            throw new RestartRequiredException("the agent ended again and again before it came up with it", false);
        }
        folder.write(open.tried(open.tries() + 1));
        counted = true;
    }

    boolean isPast(Duration limit) {
        return time.elapsed().minus(born).compareTo(limit) > 0;
    }

    /** Without this start in the number of tries, because going on with the order counts it. */
    InstallerState uncounted(InstallerState now) {
        return counted ? now.tried(now.tries() - 1) : now;
    }

    /**
     * The state that the last agent left, also in another home if that was to start this one. Otherwise, as after
     * another product, a new state of what is installed.
     *
     * @param id of the order in the folder
     * @param file that order
     */
    InstallerState recall(String id, Properties file) {
        Optional<InstallerState> read = folder.state();
        if (read.isPresent() && (ofThisProduct(read.get()) || movedHere(read.get(), id, file))) {
            return read.get();
        }
        FeatureVersions features = changes.installed(FeatureVersions.NONE);
        FeatureVersions active = karaf.look(Set.of()).active(Set.of());
        FallbackSet kept = new FallbackSet(product, features, active, Set.of());
        return new InstallerState(id, InstallPhase.IDLE, "", time.now(), features, kept, 0);
    }

    boolean ofThisProduct(InstallerState one) {
        return one.kept().product().equals(product);
    }

    private boolean movedHere(InstallerState one, String id, Properties file) {
        String home = InstallRequest.homeOf(file);
        return one.phase().open() && one.order().equals(id) && !home.isEmpty() && homes.runs(home);
    }
}
