package org.bowline.rest;

import java.util.function.Supplier;
import org.bowline.api.StartupProblem;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.ContentTraffic;
import org.bowline.api.group.Group;
import org.bowline.api.monitoring.HealthChecks;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.settings.Settings;
import org.bowline.api.update.Updates;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * The services of other modules, for what must go on while one of them is replaced: each is null meanwhile. Safe for
 * use by any thread.
 */
@Component(service = ModuleServices.class)
public final class ModuleServices {
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Group group;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Pairing pairing;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Catalog catalog;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile ContentStore store;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile ContentTraffic traffic;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Updates updates;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Clusters clusters;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Settings settings;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile HealthChecks health;

    @Reference(
            target = StartupProblem.INSTALLER,
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Supplier<?> installer;

    @Activate // wiring only
    public ModuleServices() {}

    /** Whether this host can link and hold content now. */
    boolean ready() {
        return group != null && pairing != null && catalog != null;
    }

    /** Why this host is not ready, for people; empty if it is. */
    String reason() {
        String problem = StartupProblem.trouble(installer);
        if (ready() || !problem.isEmpty()) {
            return problem;
        }
        return StartupProblem.isUpdate(installer) ? "The agent is being updated" : "The agent is starting";
    }
}
