package org.bowline.rest;

import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.api.update.ReleaseView;
import org.bowline.api.update.RolloutView;
import org.bowline.api.update.Updates;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.Exchange;
import org.bowline.rest.http.RestServlet;
import org.bowline.rest.http.Role;
import org.bowline.rest.http.Route;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * {@code /api/v1/updates}: releases, rollouts, and the freeze that forbids them. An id is that of a rollout,
 * {@code rollout} for the newest whatever its id, or the digest of a release.
 */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = {"/updates", "/updates/*"})
public final class UpdatesServlet extends ApiServlet {
    /** Names the rollout in progress, or the last. */
    private static final String NEWEST = "rollout";

    /** Without a number no host may fail. */
    private record Order(
            @Nullable String release,
            int maxFailures,
            @Nullable List<@Nullable String> first) {}

    private record Why(@Nullable String reason) {}

    /** A rollout that has begun. */
    private record Begun(String id) {}

    private final Updates updates;

    @Activate
    public UpdatesServlet(@Reference Updates updates) {
        this.updates = updates;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/updates", Role.VIEWER, this::list),
                Route.of("POST", "/updates", Role.DEPLOYER, this::start)
                        .withBody()
                        .withDryRun(),
                Route.of("POST", "/updates/freeze", Role.ADMIN, this::freeze).withBody(),
                Route.of("DELETE", "/updates/freeze", Role.ADMIN, this::unfreeze),
                Route.of("DELETE", "/updates/plugins/{name}", Role.DEPLOYER, this::remove)
                        .withDryRun(),
                Route.of("GET", "/updates/{id}", Role.VIEWER, this::show),
                Route.of("POST", "/updates/{id}/pause", Role.DEPLOYER, this::pause),
                Route.of("POST", "/updates/{id}/resume", Role.DEPLOYER, this::resume),
                Route.of("POST", "/updates/{id}/rollback", Role.DEPLOYER, this::rollBack)
                        .withDryRun());
    }

    private void list(Exchange exchange) throws IOException {
        exchange.answer(updates.view());
    }

    private void start(Exchange exchange) throws IOException {
        Order order = exchange.body(Order.class);
        String text = order.release();
        if (text == null) {
            throw Exchange.invalid("An order names its release, a digest");
        }
        if (order.maxFailures() < 0) {
            throw Exchange.invalid("maxFailures is a number of hosts, 0 or more");
        }
        Digest release = ContentServlet.digest(text);
        if (exchange.dryRun()) {
            exchange.answer(updates.plan(release, first(order)));
        } else {
            begun(exchange, updates.start(release, order.maxFailures(), first(order), exchange.actor()));
        }
    }

    private static Set<HostId> first(Order order) throws RefusedException {
        try {
            return Stream.ofNullable(order.first())
                    .flatMap(List::stream)
                    .map(id -> new HostId(String.valueOf(id)))
                    .collect(Collectors.toSet());
        } catch (IllegalArgumentException e) {
            throw Exchange.invalid("first is a list of host ids");
        }
    }

    private void remove(Exchange exchange) throws IOException {
        String name = exchange.value("name");
        if (exchange.dryRun()) {
            exchange.answer(updates.planRemoval(name));
        } else {
            begun(exchange, updates.remove(name, exchange.actor()));
        }
    }

    private void rollBack(Exchange exchange) throws IOException {
        mustBeNewest(exchange);
        if (exchange.dryRun()) {
            exchange.answer(updates.planRollBack());
        } else {
            begun(exchange, updates.rollBack(exchange.actor()));
        }
    }

    private static void begun(Exchange exchange, String id) throws IOException {
        exchange.goesOn(id);
        exchange.answer(HttpServletResponse.SC_ACCEPTED, new Begun(id));
    }

    private void pause(Exchange exchange) throws IOException {
        mustBeNewest(exchange);
        updates.pause(exchange.actor());
        exchange.done();
    }

    private void resume(Exchange exchange) throws IOException {
        mustBeNewest(exchange);
        updates.resume(exchange.actor());
        exchange.done();
    }

    /** So that nobody rolls back another rollout than the one they looked at. */
    private void mustBeNewest(Exchange exchange) throws RefusedException {
        String id = exchange.value("id");
        if (!id.equals(NEWEST) && rollout(id).isEmpty()) {
            throw new RefusedException(Refusal.NO_ROLLOUT, "The newest is not " + id);
        }
    }

    private void freeze(Exchange exchange) throws IOException {
        String reason = exchange.body(Why.class).reason();
        if (reason == null || reason.isBlank()) {
            throw Exchange.invalid("A freeze has a reason, for people");
        }
        updates.freeze(reason.strip(), exchange.actor());
        exchange.done();
    }

    private void unfreeze(Exchange exchange) throws IOException {
        updates.freeze("", exchange.actor());
        exchange.done();
    }

    private void show(Exchange exchange) throws IOException {
        String id = exchange.value("id");
        if (id.startsWith(Digest.PREFIX)) {
            exchange.answer(release(ContentServlet.digest(id)));
            return;
        }
        Duration wait = exchange.waiting();
        RolloutView now = rollout(id)
                .orElseThrow(() ->
                        new RefusedException(Refusal.NOT_FOUND, "No rollout that is still known has the id " + id));
        exchange.answer(WaitParameter.until(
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
