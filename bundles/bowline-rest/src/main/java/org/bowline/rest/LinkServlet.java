package org.bowline.rest;

import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bowline.api.pairing.ActionPlan;
import org.bowline.api.pairing.LinkView;
import org.bowline.api.pairing.Pairing;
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
 * {@code /api/v1/link}: links this host to another and unlinks it. Linking needs an admin, because the admins of the
 * group become admins of this host.
 */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = {"/link", "/link/*"})
public final class LinkServlet extends ApiServlet {
    private record Pasted(@Nullable String token) {
        @Override
        public String toString() {
            return "pasted token";
        }
    }

    private final Pairing pairing;

    @Activate
    public LinkServlet(@Reference Pairing pairing) {
        this.pairing = pairing;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/link", Role.VIEWER, this::show),
                Route.of("POST", "/link", Role.ADMIN, this::link)
                        .withBody()
                        .withQuery("wait")
                        .withDryRun(),
                Route.of("POST", "/link/preview", Role.ADMIN, this::preview)
                        .withBody()
                        .withDryRun(),
                Route.of("DELETE", "/link", Role.OPERATOR, this::unlink).withDryRun(),
                Route.of("POST", "/link/identity", Role.ADMIN, this::newIdentity)
                        .withDryRun());
    }

    private void show(Exchange exchange) throws IOException {
        exchange.answer(pairing.link());
    }

    private void preview(Exchange exchange) throws IOException {
        exchange.answer(pairing.preview(token(exchange)));
    }

    private void link(Exchange exchange) throws IOException {
        if (exchange.dryRun()) {
            preview(exchange);
            return;
        }
        Duration wait = exchange.waiting();
        LinkView.Operation begun = pairing.link(token(exchange), exchange.actor());
        LinkView.Operation now =
                WaitParameter.until(link -> link.status().over(), pairing::watch, () -> known(begun.id()), begun, wait);
        exchange.goesOn(begun.id());
        exchange.answer(now.status().over() ? HttpServletResponse.SC_OK : 202, now);
    }

    private static String token(Exchange exchange) throws IOException {
        String token = exchange.body(Pasted.class).token();
        return token == null ? "" : token;
    }

    private void unlink(Exchange exchange) throws IOException {
        if (exchange.dryRun()) {
            exchange.answer(pairing.plan(ActionPlan.Action.UNLINK, Optional.empty()));
            return;
        }
        pairing.unlink(exchange.actor());
        exchange.done();
    }

    private void newIdentity(Exchange exchange) throws IOException {
        if (exchange.dryRun()) {
            exchange.answer(pairing.plan(ActionPlan.Action.NEW_IDENTITY, Optional.empty()));
            return;
        }
        pairing.newIdentity(exchange.actor());
        exchange.done();
    }

    private Optional<LinkView.Operation> known(String id) {
        return pairing.link().operations().stream()
                .filter(operation -> operation.id().equals(id))
                .findFirst();
    }
}
