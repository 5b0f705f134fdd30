package org.bowline.installer;

import java.util.Set;
import org.bowline.base.installer.FeatureVersions;

/** What is installed in this agent, and changing it. */
interface InstalledFeatures {
    /** The features that are asked for, Karaf's own among them. */
    FeatureVersions features();

    /**
     * Makes the features of those names be exactly that set, in one go; all others stay. Returns when the features
     * service is done, whatever the bundles make of it.
     *
     * @param managed names that are given up where the set does not have them
     * @param repositories feature repositories to know besides those that are known
     * @throws Exception if the set was not taken, and why
     */
    void apply(FeatureVersions set, Set<String> managed, Set<String> repositories) throws Exception;

    /** Drops repositories that no feature needs any more. */
    void forget(Set<String> repositories) throws Exception;

    /**
     * Never waits for a module.
     *
     * @param more names of bundles to look into besides the modules
     */
    ComponentSnapshot look(Set<String> more);

    /** What a component threw that failed, and where; empty if it did not. */
    String causes(String name);

    /**
     * Has components that failed be made anew; does not wait for it.
     *
     * @param names as in {@link ComponentSnapshot#components}
     */
    void restart(Set<String> names);

    /**
     * Starts the bundles that should run and are not resolved; waits for their activation. At its first start Karaf's
     * features service refills its table of regions while the framework starts bundles, and a bundle that is resolved
     * in that moment sees no packages. Neither of them tries again.
     */
    void startUnresolved();

    /** Whether the agent has started all that it starts at its start. */
    boolean started();

    /** Whether the agent is shutting down: then a stopped component is no fault. */
    boolean ending();
}
