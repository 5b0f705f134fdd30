package org.bowline.rest;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.api.update.Inventory;
import org.bowline.api.update.ReleaseView;
import org.bowline.api.update.RolloutView;
import org.bowline.api.update.UpdatePlan;
import org.bowline.api.update.Updates;
import org.bowline.api.update.UpdatesView;
import org.bowline.spi.rest.EventSource;
import org.bowline.spi.rest.EventTopic;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * {@code /api/v1/updates}: releases, rollouts, and the freeze that forbids them. An id is that of a rollout,
 * {@code rollout} for the newest whatever its id, or the digest of a release.
 */
@Component
@RoutePaths({"/updates", "/hosts/{id}/bundles"})
public final class UpdatesRoutes implements Routes, EventSource {
    /** Names the rollout in progress, or the last. */
    private static final String NEWEST = "rollout";

    /** Without a number no host may fail. */
    private record Order(String release, int maxFailures, Optional<List<String>> first) {}

    private record Why(String reason) {}

    /** A rollout that has begun. */
    private record Begun(String id) {}

    private final Updates updates;

    @Activate
    public UpdatesRoutes(@Reference Updates updates) {
        this.updates = updates;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/updates", Role.VIEWER, exchange -> exchange.respond(updates.view()))
                        .describedAs("Shows releases, the newest rollout, and the history.")
                        .returns(UpdatesView.class),
                Route.of("POST", "/updates", Role.DEPLOYER, this::start)
                        .describedAs(
                                "Rolls out a release, beginning with the hosts in first. It stops if more than maxFailures hosts fail.")
                        .withBody(Order.class)
                        .withDryRun(UpdatePlan.class)
                        .returns(202, Begun.class),
                Route.of("POST", "/updates/freeze", Role.ADMIN, this::freeze)
                        .describedAs("Forbids rollouts and pauses the current one.")
                        .withBody(Why.class),
                Route.of("DELETE", "/updates/freeze", Role.ADMIN, this::unfreeze)
                        .describedAs("Allows rollouts again."),
                Route.of("DELETE", "/updates/plugins/{name}", Role.DEPLOYER, this::remove)
                        .describedAs("Removes a plug-in from all hosts.")
                        .withDryRun(UpdatePlan.class)
                        .returns(202, Begun.class),
                Route.of("GET", "/updates/{id}", Role.VIEWER, this::show)
                        .describedAs("Shows a rollout (the id rollout means the newest), or a release by its digest.")
                        .withQuery("wait", WaitParameter.DESCRIPTION)
                        .returns(RolloutView.class)
                        .returns(ReleaseView.class),
                Route.of("POST", "/updates/{id}/pause", Role.DEPLOYER, this::pause)
                        .describedAs("Pauses a rollout. Hosts that have begun finish."),
                Route.of("POST", "/updates/{id}/resume", Role.DEPLOYER, this::resume)
                        .describedAs("Resumes a rollout and retries failed hosts."),
                Route.of("POST", "/updates/{id}/rollback", Role.DEPLOYER, this::rollBack)
                        .describedAs("Reverts a rollout on all hosts.")
                        .withDryRun(UpdatePlan.class)
                        .returns(202, Begun.class),
                Route.of(
                                "GET",
                                "/hosts/{id}/bundles",
                                Role.VIEWER,
                                exchange -> exchange.respond(updates.inventory(exchange.host("id"))))
                        .describedAs("Lists a host's OSGi bundles and components; waits at most 10 s for it.")
                        .returns(Inventory.class));
    }

    @Override
    public List<EventTopic> topics() {
        return List.of(EventTopic.of("updates", Role.VIEWER, updates.view()).withVolatile("since"));
    }

    @Override
    public Subscription watch(Runnable changed) {
        return updates.watch(changed);
    }

    private void start(Exchange exchange) throws IOException {
        Order order = exchange.body(Order.class);
        if (order.maxFailures() < 0) {
            throw Exchange.invalid("maxFailures is a number of hosts, 0 or more");
        }
        Digest release = ContentRoutes.digest(order.release());
        if (exchange.dryRun()) {
            exchange.respond(updates.plan(release, first(order)));
        } else {
            begun(exchange, updates.start(release, order.maxFailures(), first(order), exchange.actor()));
        }
    }

    private static Set<HostId> first(Order order) throws RefusedException {
        try {
            return order.first().stream().flatMap(List::stream).map(HostId::new).collect(Collectors.toSet());
        } catch (IllegalArgumentException e) {
            throw Exchange.invalid("first is a list of host ids");
        }
    }

    private void remove(Exchange exchange) throws IOException {
        String name = exchange.pathParameter("name");
        if (exchange.dryRun()) {
            exchange.respond(updates.planRemoval(name));
        } else {
            begun(exchange, updates.remove(name, exchange.actor()));
        }
    }

    private void rollBack(Exchange exchange) throws IOException {
        mustBeNewest(exchange);
        if (exchange.dryRun()) {
            exchange.respond(updates.planRollBack());
        } else {
            begun(exchange, updates.rollBack(exchange.actor()));
        }
    }

    private static void begun(Exchange exchange, String id) throws IOException {
        exchange.locateOperation(id);
        exchange.respond(202, new Begun(id));
    }

    private void pause(Exchange exchange) throws IOException {
        mustBeNewest(exchange);
        updates.pause(exchange.actor());
    }

    private void resume(Exchange exchange) throws IOException {
        mustBeNewest(exchange);
        updates.resume(exchange.actor());
    }

    /** So that nobody rolls back another rollout than the one they looked at. */
    private void mustBeNewest(Exchange exchange) throws RefusedException {
        String id = exchange.pathParameter("id");
        if (!id.equals(NEWEST) && rollout(id).isEmpty()) {
            throw new RefusedException(Refusal.NO_ROLLOUT, "The newest is not " + id);
        }
    }

    private void freeze(Exchange exchange) throws IOException {
        String reason = exchange.body(Why.class).reason();
        if (reason.isBlank()) {
            throw Exchange.invalid("A freeze has a reason, for people");
        }
        updates.freeze(reason.strip(), exchange.actor());
    }

    private void unfreeze(Exchange exchange) throws IOException {
        updates.freeze("", exchange.actor());
    }

    private void show(Exchange exchange) throws IOException {
        String id = exchange.pathParameter("id");
        if (id.startsWith(Digest.PREFIX)) {
            exchange.respond(release(ContentRoutes.digest(id)));
            return;
        }
        Duration wait = WaitParameter.of(exchange);
        RolloutView now = rollout(id)
                .orElseThrow(() ->
                        new RefusedException(Refusal.NOT_FOUND, "No rollout that is still known has the id " + id));
        exchange.respond(WaitParameter.until(
                last -> last.state() != RolloutView.State.RUNNING, updates::watch, () -> rollout(now.id()), now, wait));
    }

    private ReleaseView release(Digest digest) throws RefusedException {
        return updates.view().releases().stream()
                .filter(release -> release.digest().equals(digest))
                .findFirst()
                .orElseThrow(
                        () -> new RefusedException(Refusal.CONTENT_UNKNOWN, "No release of the group is " + digest));
    }

    private Optional<RolloutView> rollout(String id) {
        return updates.view().rollout().filter(now -> id.equals(NEWEST) || id.equals(now.id()));
    }
}
