package org.bowline.rest.auth;

import jakarta.servlet.Servlet;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Identity;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.Exchange;
import org.bowline.rest.http.RestServlet;
import org.bowline.rest.http.Role;
import org.bowline.rest.http.Route;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code /api/v1/setup}: which host this is, what to read before signing in, and in the first run its first admin. */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = "/setup")
public final class SetupServlet extends ApiServlet {
    private static final String ACTION = "setup.admin";

    private record HostName(HostId id, String name) {}

    private record SetupView(boolean needed, HostName host, String banner) {}

    private record FirstAdmin(
            @Nullable String code,
            @Nullable String name,
            @Nullable String password) {
        @Override
        public String toString() {
            return "first admin " + name;
        }
    }

    private final AccessControl access;
    private final Identity identity;
    private final SignInAudit records;
    private final SignInBanner banner;

    @Activate
    public SetupServlet(
            @Reference AccessControl access,
            @Reference Identity identity,
            @Reference SignInAudit records,
            @Reference SignInBanner banner) {
        this.access = access;
        this.identity = identity;
        this.records = records;
        this.banner = banner;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/setup", Role.ANYONE, this::show),
                Route.of("POST", "/setup", Role.ANYONE, SessionServlet.limited(access, this::recorded))
                        .withBody());
    }

    private void show(Exchange exchange) throws IOException {
        HostName host = new HostName(identity.id(), access.host.facts().name());
        exchange.answer(new SetupView(!access.users.any(), host, banner.text()));
    }

    private void recorded(Exchange exchange) throws IOException {
        FirstAdmin first = exchange.body(FirstAdmin.class);
        String name = first.name() == null ? "" : first.name().strip();
        String source = exchange.request().getRemoteAddr();
        try {
            setUp(exchange, first);
        } catch (RefusedException e) {
            records.refusedAnonymous(ACTION, access.users.told(name), e, source);
            throw e;
        }
        records.record(AuditEvent.done(new Actor(name, "rest"), ACTION, name, "First admin, from " + source));
        exchange.done();
    }

    private void setUp(Exchange exchange, FirstAdmin first) throws IOException {
        if (access.users.any()) {
            throw new RefusedException(Refusal.SETUP_DONE, "This host has a user");
        }
        if (first.code() == null || first.name() == null || first.password() == null) {
            throw Exchange.invalid("The first admin has code, name and password");
        }
        String source = exchange.request().getRemoteAddr();
        Duration wait = access.bySource.wait(source);
        if (wait.compareTo(Duration.ZERO) > 0) {
            throw SessionServlet.throttled(exchange.response(), wait);
        }
        if (!access.setup.is(first.code())) {
            access.bySource.failed(source);
            throw new RefusedException(Refusal.SETUP_CODE_WRONG, "It is another than the one in data/ui/setup-code");
        }
        access.users.addFirst(first.name().strip(), first.password().toCharArray(), exchange.actor());
    }
}
