package org.bowline.shell.operation;

import java.util.List;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operations;
import org.bowline.spi.shell.ServiceLookup;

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
        return all().filter(found -> found.operation().id().equals(id))
                .findFirst()
                .orElseThrow(() ->
                        new RefusedException(Refusal.NOT_FOUND, "No operation has the id " + id + "; see op:list"));
    }
}
