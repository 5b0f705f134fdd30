package org.bowline.installer;

import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import org.bowline.base.installer.FallbackSet;
import org.bowline.base.installer.FeatureVersions;
import org.bowline.base.installer.InstallerTimeouts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Installs a set of features, and waits until it works. One thread calls it. */
final class FeatureInstaller {
    private static final Logger LOG = LoggerFactory.getLogger(FeatureInstaller.class);

    /** The installer cannot change itself: that takes another product. */
    private static final String ITSELF = "bowline-installer";

    private static final String OURS = "bowline-";
    private static final Duration OFTEN = Duration.ofMillis(100);
    private static final Duration SECOND_TRY = Duration.ofSeconds(60);

    private final InstalledFeatures karaf;
    private final FeatureServiceCalls calls;
    private final AgentProcess jvm;
    private final InstallerClock time;
    private volatile boolean calling;

    FeatureInstaller(InstalledFeatures karaf, FeatureServiceCalls calls, AgentProcess jvm, InstallerClock time) {
        this.karaf = karaf;
        this.calls = calls;
        this.jvm = jvm;
        this.time = time;
    }

    /** Whether a set is being installed at this moment. */
    boolean calling() {
        return calling;
    }

    /** What is installed of what the installer looks after: every module, and every plug-in that it knows of. */
    FeatureVersions installed(FeatureVersions known) {
        Map<String, String> found = new TreeMap<>(karaf.features().versions());
        found.keySet().removeIf(name -> !managed(name, known.versions().keySet()));
        return new FeatureVersions(found);
    }

    private static boolean managed(String name, Set<String> known) {
        return !name.equals(ITSELF) && (name.startsWith(OURS) || known.contains(name));
    }

    /** Whether the features are there, and the bundles active in their versions. */
    private boolean isInstalled(FeatureVersions features, FeatureVersions known, PostInstallCheck verifier) {
        return installed(known).equals(features)
                && verifier.bundleProblem(look(verifier)).isEmpty();
    }

    /** The state of the modules, and of the bundles that the verifier checks. */
    ComponentSnapshot look(PostInstallCheck verifier) {
        return karaf.look(verifier.bundles().versions().keySet());
    }

    /**
     * Asks the features service for the set, unless it is installed, until its bundles are there; a features service
     * that was killed in the middle may have to be asked twice for the same.
     *
     * @param known features that may be given up besides the modules
     * @return what is wrong after the last call; empty if the bundles are there
     */
    Optional<String> bring(FallbackSet set, FeatureVersions known, PostInstallCheck verifier, Duration limit, int times)
            throws RestartRequiredException, InterruptedException {
        if (isInstalled(set.features(), known, verifier)) {
            return Optional.empty();
        }
        Set<String> names = new HashSet<>(set.features().versions().keySet());
        names.addAll(installed(known).versions().keySet());
        Optional<String> wrong = Optional.empty();
        for (int i = 0; i < times; i++) {
            wrong = call(set, names, limit).or(() -> verifier.bundleProblem(look(verifier)));
            if (wrong.isEmpty()) {
                break;
            }
        }
        return wrong;
    }

    private Optional<String> call(FallbackSet set, Set<String> names, Duration limit)
            throws RestartRequiredException, InterruptedException {
        jvm.at("before-call");
        calling = true;
        try {
            calls.within(limit, () -> {
                karaf.apply(set.features(), names, set.repositories());
                return names;
            });
            return Optional.empty();
        } catch (TimeoutException e) {
            stopIfEnding();
            throw hang(limit);
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) { // whatever the features service throws, the set was not taken
            stopIfEnding();
            return Optional.of(FailureReasons.of(e));
        } finally {
            calling = false;
        }
    }

    private RestartRequiredException hang(Duration limit) {
        Optional<ComponentSnapshot.BundleStatus> stopping = karaf.look(Set.of()).stopping();
        return new RestartRequiredException(
                "the features service did not answer in %d s: %s"
                        .formatted(
                                limit.toSeconds(),
                                stopping.map(one -> one.name() + " " + one.version())
                                        .map(one -> one + " hangs in its stop")
                                        .orElse("a module hangs in its start or its stop")),
                stopping.isPresent());
    }

    /**
     * Waits until all has been well for long enough.
     *
     * @return what is wrong; empty if all is well
     */
    Optional<String> prove(PostInstallCheck verifier, InstallerTimeouts limits) throws InterruptedException {
        Duration deadline = time.elapsed().plus(limits.install());
        StableCondition well = new StableCondition();
        StableCondition hopeless = new StableCondition();
        while (true) {
            ComponentSnapshot look = look(verifier);
            stopIfEnding();
            Optional<String> wrong = verifier.problem(look);
            Duration now = time.elapsed();
            if (well.holds(wrong.isEmpty(), now, limits.steady())) {
                return Optional.empty();
            }
            boolean late = now.compareTo(deadline) > 0;
            if (hopeless.holds(verifier.hopeless(look), now, limits.steady()) || late && wrong.isPresent()) {
                return wrong;
            }
            time.pause(OFTEN);
        }
    }

    /** Gives the bundles that did not resolve when the agent started a second try. */
    void startUnresolved() throws InterruptedException {
        try {
            calls.within(SECOND_TRY, Executors.callable(karaf::startUnresolved));
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) { // whoever looks at the modules next finds what is missing
            LOG.warn("A bundle that was not resolved could not be started", e);
        }
    }

    /** Forgets those repositories, but for the ones that are needed. */
    void forget(Set<String> repositories, Set<String> needed, Duration limit) throws InterruptedException {
        Set<String> others = new HashSet<>(repositories);
        others.removeAll(needed);
        try {
            calls.within(limit, () -> {
                karaf.forget(others);
                return others;
            });
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) { // one too many does no harm
            LOG.warn("Repositories of features that are gone stay known", e);
        }
    }

    /** While an agent ends, its components say nothing about a set: the next start checks it. */
    void stopIfEnding() throws InterruptedException {
        if (karaf.ending()) {
            throw new InterruptedException("the agent is ending");
        }
    }
}
