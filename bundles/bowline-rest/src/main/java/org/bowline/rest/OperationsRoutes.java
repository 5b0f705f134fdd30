package org.bowline.rest;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operations;
import org.bowline.base.module.OperationModules;
import org.bowline.spi.rest.ClusterRoles;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.ItemList;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.osgi.service.component.runtime.ServiceComponentRuntime;

/**
 * Serves {@code /api/v1/operations}: the long-running actions of all modules. These routes remain available while a
 * module is being replaced, so a client can keep following the rollout that replaces it.
 */
@Component
@RoutePaths("/operations")
public final class OperationsRoutes implements Routes {
    /** An update can uninstall a module before it installs the new version. */
    private static final Duration REPLACEMENT = Duration.ofSeconds(30);

    @Reference(policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY, unbind = "onRemoved")
    volatile List<Operations> providers = List.of();

    private BooleanSupplier installedModuleIsUnavailable = () -> false;
    private volatile long replacedBy = System.nanoTime(); // when the last removed provider should be back

    private record Found(Operations provider, Operation operation) {}

    @Reference
    void bindComponents(ServiceComponentRuntime components) {
        BundleContext context = FrameworkUtil.getBundle(OperationsRoutes.class).getBundleContext();
        installedModuleIsUnavailable = new OperationModules(context, components)::anyIsUnavailable;
    }

    void onRemoved(Operations provider) {
        replacedBy = System.nanoTime() + REPLACEMENT.toNanos();
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/operations", Role.VIEWER, this::list)
                        .describedAs("Lists background operations, newest first.")
                        .withQuery("unfinished", "If true, omits the operations that have completed or failed.")
                        .returnsList(Operation.class),
                Route.of("GET", "/operations/{id}", Role.VIEWER, this::show)
                        .describedAs("Shows an operation. A wait ends early if the operation is paused.")
                        .withQuery("wait", WaitParameter.DESCRIPTION)
                        .returns(Operation.class),
                Route.of("DELETE", "/operations/{id}", Role.DEPLOYER, this::cancel)
                        .describedAs(
                                "Cancels an operation. Cancelling the creation of a cluster requires the same role as"
                                        + " deleting the cluster."));
    }

    private void list(Exchange exchange) throws IOException {
        boolean onlyUnfinished = exchange.flag("unfinished");
        exchange.respond(new ItemList<>(providers.stream()
                .flatMap(provider -> operations(provider).stream())
                .filter(operation -> !onlyUnfinished || !operation.finished())
                .sorted(Comparator.comparing(Operation::since).reversed())
                .toList()));
    }

    private void show(Exchange exchange) throws IOException {
        Found found = find(exchange.pathParameter("id"));
        exchange.respond(WaitParameter.until(
                now -> now.finished() || now.status() == Operation.Status.PAUSED,
                found.provider()::watch,
                () -> lookUp(found.operation().id()).map(Found::operation),
                found.operation(),
                WaitParameter.of(exchange)));
    }

    private void cancel(Exchange exchange) throws IOException {
        Found found = find(exchange.pathParameter("id"));
        if (found.provider() instanceof Clusters clusters) { // cancelling cluster creation deletes the cluster
            ClusterRoles.require(exchange.role(), new ClusterChange.Delete(), clusters.view());
        }
        found.provider().cancel(found.operation().id(), exchange.actor());
    }

    private Found find(String id) throws RefusedException {
        Optional<Found> found = lookUp(id);
        if (found.isPresent()) {
            return found.get();
        }
        if (System.nanoTime() - replacedBy < 0 || installedModuleIsUnavailable.getAsBoolean()) {
            throw new RefusedException(Refusal.STARTING, "No running module has an operation with the id " + id);
        }
        return lookUp(id) // its module may have just finished starting
                .orElseThrow(() -> new RefusedException(Refusal.NOT_FOUND, "No operation has the id " + id));
    }

    private Optional<Found> lookUp(String id) {
        return providers.stream()
                .flatMap(provider -> operations(provider).stream().map(it -> new Found(provider, it)))
                .filter(found -> found.operation().id().equals(id))
                .findFirst();
    }

    private static List<Operation> operations(Operations provider) {
        try {
            return provider.operations();
        } catch (IllegalStateException e) {
            return List.of(); // the provider's module has just been stopped
        }
    }
}
