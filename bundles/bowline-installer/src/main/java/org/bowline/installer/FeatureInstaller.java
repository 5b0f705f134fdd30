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

/** Installs a set of features and waits until they are healthy. Not thread-safe. */
final class FeatureInstaller {
    private static final Logger LOG = LoggerFactory.getLogger(FeatureInstaller.class);

    /** The installer's own feature, which can be replaced only by updating the agent. */
    private static final String INSTALLER_FEATURE = "bowline-installer";

    private static final String MODULE_PREFIX = "bowline-";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(60);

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

    /** Returns whether a call to the features service is in progress. */
    boolean calling() {
        return calling;
    }

    /** Returns the installed features that the installer manages: all modules, and the known plug-ins. */
    FeatureVersions installed(FeatureVersions known) {
        Map<String, String> found = new TreeMap<>(karaf.features().versions());
        found.keySet().removeIf(name -> !managed(name, known.versions().keySet()));
        return new FeatureVersions(found);
    }

    private static boolean managed(String name, Set<String> known) {
        return !name.equals(INSTALLER_FEATURE) && (name.startsWith(MODULE_PREFIX) || known.contains(name));
    }

    /** Returns whether the features are installed and the expected versions of their OSGi bundles are active. */
    private boolean isInstalled(FeatureVersions features, FeatureVersions known, PostInstallCheck verifier) {
        return installed(known).equals(features)
                && verifier.bundleProblem(snapshot(verifier)).isEmpty();
    }

    /** Returns the state of the modules and of the OSGi bundles that the verifier checks. */
    ComponentSnapshot snapshot(PostInstallCheck verifier) {
        return karaf.snapshot(verifier.bundles().versions().keySet());
    }

    /**
     * Installs the set unless it is already installed, retrying until its OSGi bundles are active. If the features
     * service was killed during an installation, the same request may have to be made twice.
     *
     * @param known the features that may be uninstalled, in addition to the modules
     * @return the problem after the last attempt; empty on success
     */
    Optional<String> ensureInstalled(
            FallbackSet set, FeatureVersions known, PostInstallCheck verifier, Duration limit, int times)
            throws RestartRequiredException, InterruptedException {
        if (isInstalled(set.features(), known, verifier)) {
            return Optional.empty();
        }
        Set<String> names = new HashSet<>(set.features().versions().keySet());
        names.addAll(installed(known).versions().keySet());
        Optional<String> problem = Optional.empty();
        for (int i = 0; i < times; i++) {
            problem = call(set, names, limit).or(() -> verifier.bundleProblem(snapshot(verifier)));
            if (problem.isEmpty()) {
                break;
            }
        }
        return problem;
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
            abortIfStopping();
            throw hang(limit);
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) { // any exception means that the set was not applied
            abortIfStopping();
            return Optional.of(FailureReasons.of(e));
        } finally {
            calling = false;
        }
    }

    private RestartRequiredException hang(Duration limit) {
        Optional<ComponentSnapshot.BundleStatus> stopping =
                karaf.snapshot(Set.of()).stopping();
        return new RestartRequiredException(
                "the features service did not respond within %d s: %s"
                        .formatted(
                                limit.toSeconds(),
                                stopping.map(one -> one.name() + " " + one.version())
                                        .map(one -> one + " is stuck while stopping")
                                        .orElse("a module is stuck while starting or stopping")),
                stopping.isPresent());
    }

    /**
     * Waits until all modules have been healthy for the stabilisation period.
     *
     * @return the problem; empty if all modules are healthy
     */
    Optional<String> awaitHealthy(PostInstallCheck verifier, InstallerTimeouts limits) throws InterruptedException {
        Duration deadline = time.elapsed().plus(limits.install());
        StableCondition healthy = new StableCondition();
        StableCondition permanentFailure = new StableCondition();
        while (true) {
            ComponentSnapshot snapshot = snapshot(verifier);
            abortIfStopping();
            Optional<String> problem = verifier.problem(snapshot);
            Duration now = time.elapsed();
            if (healthy.holds(problem.isEmpty(), now, limits.steady())) {
                return Optional.empty();
            }
            boolean late = now.compareTo(deadline) > 0;
            if (permanentFailure.holds(verifier.permanentFailure(snapshot), now, limits.steady())
                    || (late && problem.isPresent())) {
                return problem;
            }
            time.pause(POLL_INTERVAL);
        }
    }

    /** Retries starting the OSGi bundles that failed to resolve at startup. */
    void startUnresolved() throws InterruptedException {
        try {
            calls.within(RETRY_TIMEOUT, Executors.callable(karaf::startUnresolved));
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) { // the next module check will report what is missing
            LOG.warn("Could not start an unresolved OSGi bundle", e);
        }
    }

    /** Removes the given feature repositories, except those that are still needed. */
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
        } catch (Exception e) { // a leftover repository is harmless
            LOG.warn("Could not remove unused feature repositories", e);
        }
    }

    /**
     * Aborts if the agent is shutting down, because component states are then meaningless. The installation is checked
     * on the next start instead.
     */
    void abortIfStopping() throws InterruptedException {
        if (karaf.ending()) {
            throw new InterruptedException("the agent is shutting down");
        }
    }
}
