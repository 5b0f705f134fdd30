package org.bowline.installer;

import java.util.Set;
import org.bowline.base.installer.FeatureVersions;

/** Queries and changes the features that are installed in this agent. */
interface InstalledFeatures {
    /** Returns the required features, including Karaf's own. */
    FeatureVersions features();

    /**
     * Replaces the managed features with the given set in one operation, and leaves all others unchanged. Returns when
     * the features service has finished, whether or not the OSGi bundles have started.
     *
     * @param managed the names of the features to uninstall if they are not in the set
     * @param repositories the feature repositories to add
     * @throws Exception if the set was not applied
     */
    void apply(FeatureVersions set, Set<String> managed, Set<String> repositories) throws Exception;

    /** Removes feature repositories that are no longer needed. */
    void forget(Set<String> repositories) throws Exception;

    /**
     * Returns the current state without blocking on any module.
     *
     * @param more the names of additional OSGi bundles whose components should be included
     */
    ComponentSnapshot snapshot(Set<String> more);

    /**
     * Returns the exceptions thrown by a failed component, with their locations, or an empty string if there are none.
     */
    String causes(String name);

    /**
     * Restarts failed components asynchronously.
     *
     * @param names the component names, as in {@link ComponentSnapshot#components}
     */
    void restart(Set<String> names);

    /**
     * Starts the unresolved OSGi bundles that should be running, and waits for their activation. On first start,
     * Karaf's features service rebuilds its region table while the framework is starting bundles. A bundle that is
     * resolved at that moment sees no packages, and neither Karaf nor the framework retries it.
     */
    void startUnresolved();

    /** Returns whether the agent has finished starting. */
    boolean started();

    /** Returns whether the agent is shutting down, in which case stopped components are expected. */
    boolean ending();
}
