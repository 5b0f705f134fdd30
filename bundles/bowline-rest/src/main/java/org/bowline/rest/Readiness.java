package org.bowline.rest;

import java.util.function.Supplier;
import org.bowline.api.StartupProblem;
import org.bowline.api.content.Catalog;
import org.bowline.api.group.Group;
import org.bowline.api.pairing.Pairing;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Whether the modules for linking and content are running. Thread-safe. */
@Component(service = Readiness.class)
public final class Readiness {
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Group group;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Pairing pairing;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Catalog catalog;

    @Reference(
            target = StartupProblem.INSTALLER,
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Supplier<?> installer;

    @Activate // wiring only
    public Readiness() {}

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
