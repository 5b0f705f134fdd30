package org.bowline.rest;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operations;
import org.bowline.spi.rest.ClusterRoles;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.ItemList;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;

/**
 * {@code /api/v1/operations}: what goes on after its order was answered, whichever module does it. It outlives those
 * modules, so that a rollout can be followed that replaces one of them.
 */
@Component
@RoutePaths("/operations")
public final class OperationsRoutes implements Routes {
    /** The agent's own modules with operations: pairing, update and cluster. */
    private static final int OWN_PROVIDERS = 3;

    /** Of the agent's own packages; a plug-in's may be there or not. */
    private static final String OWN = "org.bowline.";

    @Reference(policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    volatile List<Operations> providers = List.of();

    private record Found(Operations provider, Operation operation) {}

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/operations", Role.VIEWER, this::list)
                        .describedAs("Lists background operations, newest first.")
                        .returnsList(Operation.class),
                Route.of("GET", "/operations/{id}", Role.VIEWER, this::show)
                        .describedAs("Shows an operation. A wait also ends when it is paused.")
                        .withQuery("wait", WaitParameter.DESCRIPTION)
                        .returns(Operation.class),
                Route.of("DELETE", "/operations/{id}", Role.DEPLOYER, this::cancel)
                        .describedAs(
                                "Cancels an operation. For the creation of a cluster, requires the role for deleting it."));
    }

    private void list(Exchange exchange) throws IOException {
        exchange.respond(new ItemList<>(providers.stream()
                .flatMap(provider -> operations(provider).stream())
                .sorted(Comparator.comparing(Operation::since).reversed())
                .toList()));
    }

    private void show(Exchange exchange) throws IOException {
        Found found = find(exchange.pathParameter("id"));
        exchange.respond(WaitParameter.until(
                now -> now.over() || now.status() == Operation.Status.PAUSED,
                found.provider()::watch,
                () -> known(found.operation().id()).map(Found::operation),
                found.operation(),
                WaitParameter.of(exchange)));
    }

    private void cancel(Exchange exchange) throws IOException {
        Found found = find(exchange.pathParameter("id"));
        if (found.provider() instanceof Clusters clusters) { // cancelling the creation deletes the cluster
            ClusterRoles.require(exchange.role(), new ClusterChange.Delete(), clusters.view());
        }
        found.provider().cancel(found.operation().id(), exchange.actor());
    }

    private Found find(String id) throws RefusedException {
        return known(id)
                .orElseThrow(() -> ownProviders() < OWN_PROVIDERS
                        ? new RefusedException(Refusal.STARTING, "Its module may be away")
                        : new RefusedException(Refusal.NOT_FOUND, "No operation has the id " + id));
    }

    private long ownProviders() {
        return providers.stream()
                .filter(provider -> provider.getClass().getName().startsWith(OWN))
                .count();
    }

    private Optional<Found> known(String id) {
        return providers.stream()
                .flatMap(provider -> operations(provider).stream().map(it -> new Found(provider, it)))
                .filter(found -> found.operation().id().equals(id))
                .findFirst();
    }

    private static List<Operation> operations(Operations provider) {
        try {
            return provider.operations();
        } catch (IllegalStateException e) {
            return List.of(); // its module was stopped meanwhile
        }
    }
}
