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
 * Serves {@code /api/v1/updates}: releases, rollouts and the update freeze. The id in a path is a rollout id, the word
 * {@code rollout} for the latest rollout, or the digest of a release.
 */
@Component
@RoutePaths({"/updates", "/hosts/{id}/bundles"})
public final class UpdatesRoutes implements Routes, EventSource {
    /** The alias for the current or most recent rollout. */
    private static final String LATEST = "rollout";

    /** If {@code maxFailures} is omitted, no failures are tolerated. */
    private record RolloutRequest(String release, int maxFailures, Optional<List<String>> first) {}

    private record FreezeRequest(String reason) {}

    /** The response to a request that starts a rollout. */
    private record Started(String id) {}

    private final Updates updates;

    @Activate
    public UpdatesRoutes(@Reference Updates updates) {
        this.updates = updates;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/updates", Role.VIEWER, exchange -> exchange.respond(updates.view()))
                        .describedAs("Shows the releases, the latest rollout, and the update history.")
                        .returns(UpdatesView.class),
                Route.of("POST", "/updates", Role.DEPLOYER, this::start)
                        .describedAs(
                                "Rolls out a release, starting with the hosts listed in the 'first' field. The rollout"
                                        + " stops if more than maxFailures hosts fail.")
                        .withBody(RolloutRequest.class)
                        .withPlan()
                        .returns(202, Started.class),
                Route.of("POST", "/updates/freeze", Role.ADMIN, this::freeze)
                        .describedAs("Blocks new rollouts and pauses the current one.")
                        .withBody(FreezeRequest.class),
                Route.of("DELETE", "/updates/freeze", Role.ADMIN, this::unfreeze)
                        .describedAs("Allows rollouts again."),
                Route.of("DELETE", "/updates/plugins/{name}", Role.DEPLOYER, this::remove)
                        .describedAs("Removes a plug-in from all hosts.")
                        .withPlan()
                        .returns(202, Started.class),
                Route.of("GET", "/updates/{id}", Role.VIEWER, this::show)
                        .describedAs(
                                "Shows a rollout by id, or a release by digest. The id 'rollout' means the latest one.")
                        .withQuery("wait", WaitParameter.DESCRIPTION)
                        .returns(RolloutView.class)
                        .returns(ReleaseView.class),
                Route.of("POST", "/updates/{id}/pause", Role.DEPLOYER, this::pause)
                        .describedAs("Pauses a rollout. Hosts that are already updating will finish."),
                Route.of("POST", "/updates/{id}/resume", Role.DEPLOYER, this::resume)
                        .describedAs("Resumes a rollout and retries failed hosts."),
                Route.of("POST", "/updates/{id}/rollback", Role.DEPLOYER, this::rollBack)
                        .describedAs("Rolls back a rollout on all hosts.")
                        .withPlan()
                        .returns(202, Started.class),
                Route.of(
                                "GET",
                                "/hosts/{id}/bundles",
                                Role.VIEWER,
                                exchange -> exchange.respond(updates.inventory(exchange.host("id"))))
                        .describedAs("Lists a host's OSGi bundles and components. Waits up to 10 s for the host.")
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
        RolloutRequest request = exchange.body(RolloutRequest.class);
        if (request.maxFailures() < 0) {
            throw Exchange.invalid("The 'maxFailures' field must not be negative");
        }
        Digest release = ContentRoutes.digest(request.release());
        if (exchange.dryRun()) {
            exchange.respond(updates.plan(release, first(request)));
        } else {
            respondStarted(
                    exchange,
                    updates.start(
                            release, request.maxFailures(), first(request), exchange.approval(), exchange.actor()));
        }
    }

    private static Set<HostId> first(RolloutRequest request) throws RefusedException {
        try {
            return request.first().stream()
                    .flatMap(List::stream)
                    .map(HostId::new)
                    .collect(Collectors.toSet());
        } catch (IllegalArgumentException e) {
            throw Exchange.invalid("The 'first' field must be a list of host ids");
        }
    }

    private void remove(Exchange exchange) throws IOException {
        String name = exchange.pathParameter("name");
        if (exchange.dryRun()) {
            exchange.respond(updates.planRemoval(name));
        } else {
            respondStarted(exchange, updates.remove(name, exchange.approval(), exchange.actor()));
        }
    }

    private void rollBack(Exchange exchange) throws IOException {
        requireLatest(exchange);
        if (exchange.dryRun()) {
            exchange.respond(updates.planRollBack());
        } else {
            respondStarted(exchange, updates.rollBack(exchange.approval(), exchange.actor()));
        }
    }

    private static void respondStarted(Exchange exchange, String id) throws IOException {
        exchange.locateOperation(id);
        exchange.respond(202, new Started(id));
    }

    private void pause(Exchange exchange) throws IOException {
        requireLatest(exchange);
        updates.pause(exchange.actor());
    }

    private void resume(Exchange exchange) throws IOException {
        requireLatest(exchange);
        updates.resume(exchange.actor());
    }

    /** Prevents a client from acting on a rollout other than the one it last saw. */
    private void requireLatest(Exchange exchange) throws RefusedException {
        String id = exchange.pathParameter("id");
        if (!id.equals(LATEST) && rollout(id).isEmpty()) {
            throw new RefusedException(Refusal.NO_ROLLOUT, "Rollout " + id + " is not the latest rollout");
        }
    }

    private void freeze(Exchange exchange) throws IOException {
        String reason = exchange.body(FreezeRequest.class).reason();
        if (reason.isBlank()) {
            throw Exchange.invalid("A freeze requires a reason");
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
                .orElseThrow(() -> new RefusedException(Refusal.NOT_FOUND, "No known rollout has the id " + id));
        exchange.respond(WaitParameter.until(
                last -> last.state() != RolloutView.State.RUNNING, updates::watch, () -> rollout(now.id()), now, wait));
    }

    private ReleaseView release(Digest digest) throws RefusedException {
        return updates.view().releases().stream()
                .filter(release -> release.digest().equals(digest))
                .findFirst()
                .orElseThrow(() -> new RefusedException(
                        Refusal.CONTENT_UNKNOWN, "No release in the catalog has the digest " + digest));
    }

    private Optional<RolloutView> rollout(String id) {
        return updates.view().rollout().filter(now -> id.equals(LATEST) || id.equals(now.id()));
    }
}
