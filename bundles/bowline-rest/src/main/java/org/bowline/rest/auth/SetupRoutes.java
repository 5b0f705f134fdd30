package org.bowline.rest.auth;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Identity;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Serves {@code /api/v1/setup}: the host's name, the sign-in banner, and the creation of the first admin. */
@Component
@RoutePaths("/setup")
public final class SetupRoutes implements Routes {
    private static final String ACTION = "setup.admin";

    private record HostName(HostId id, String name) {}

    private record SetupView(boolean needed, HostName host, String banner) {}

    private record FirstAdmin(String code, String name, String password) {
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
    public SetupRoutes(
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
                Route.of("GET", "/setup", Role.ANYONE, this::show)
                        .describedAs("Shows the host's name, and whether the first admin still has to be created.")
                        .returns(SetupView.class),
                Route.of("POST", "/setup", Role.ANYONE, SessionRoutes.limited(access, this::setUpAndAudit))
                        .describedAs("Creates the first admin. Requires the setup code.")
                        .withBody(FirstAdmin.class));
    }

    private void show(Exchange exchange) throws IOException {
        HostName host = new HostName(identity.id(), access.host.facts().name());
        exchange.respond(new SetupView(!access.users.any(), host, banner.text()));
    }

    private void setUpAndAudit(Exchange exchange) throws IOException {
        FirstAdmin first = exchange.body(FirstAdmin.class);
        String name = first.name().strip();
        String source = exchange.remoteAddress();
        try {
            setUp(exchange, first);
        } catch (RefusedException e) {
            records.refusedAnonymous(ACTION, access.users.loggableName(name), e, source);
            throw e;
        }
        records.record(AuditEvent.done(new Actor(name, "rest"), ACTION, name, "First admin, from " + source));
    }

    private void setUp(Exchange exchange, FirstAdmin first) throws IOException {
        if (access.users.any()) {
            throw new RefusedException(Refusal.SETUP_DONE, "This host already has a user");
        }
        String source = exchange.remoteAddress();
        Duration wait = access.bySource.wait(source);
        if (wait.compareTo(Duration.ZERO) > 0) {
            throw SessionRoutes.throttled(exchange, wait);
        }
        if (!access.setup.is(first.code())) {
            access.bySource.failed(source);
            throw new RefusedException(
                    Refusal.SETUP_CODE_WRONG, "The code does not match the one in data/ui/setup-code");
        }
        access.users.addFirst(first.name().strip(), first.password().toCharArray(), exchange.actor());
    }
}
