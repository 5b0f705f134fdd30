package org.bowline.shell.operation;

import java.util.List;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operations;
import org.bowline.base.module.OperationModules;
import org.bowline.spi.shell.ServiceLookup;
import org.osgi.service.component.runtime.ServiceComponentRuntime;

/** Looks up operations across all modules. */
record OperationLookup(ServiceLookup services) {
    /** An operation and the module that runs it. */
    record Found(Operations module, Operation operation) {}

    Stream<Found> all() {
        return services.query(
                        Operations.class,
                        module -> module.operations().stream()
                                .map(operation -> new Found(module, operation))
                                .toList())
                .flatMap(List::stream);
    }

    Found find(String id) throws RefusedException {
        boolean incomplete = isIncomplete(); // first, because a module may start just after it was missed
        return all().filter(found -> found.operation().id().equals(id))
                .findFirst()
                .orElseThrow(() -> incomplete
                        ? new RefusedException(Refusal.STARTING, "No running module has an operation with the id " + id)
                        : new RefusedException(Refusal.NOT_FOUND, "No operation has the id " + id + "; see op:list"));
    }

    /** Returns whether a module with operations is stopped or still starting. */
    boolean isIncomplete() {
        return services.find(ServiceComponentRuntime.class)
                .filter(components -> new OperationModules(services.bundles(), components).anyIsUnavailable())
                .isPresent();
    }
}
