package org.bowline.rest;

import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.bowline.api.settings.Power;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.Exchange;
import org.bowline.rest.http.RestServlet;
import org.bowline.rest.http.Role;
import org.bowline.rest.http.Route;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code /api/v1/host/reboot} and {@code /api/v1/host/poweroff}: takes this machine down. */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = {"/host/reboot", "/host/poweroff"})
public final class PowerServlet extends ApiServlet {
    private final Power power;

    @Activate
    public PowerServlet(@Reference Power power) {
        this.power = power;
    }

    record Confirmation(@Nullable String name) {}

    @Override
    public List<Route> routes() {
        return List.of(route("/host/reboot", Power.Action.REBOOT), route("/host/poweroff", Power.Action.POWEROFF));
    }

    private Route route(String path, Power.Action action) {
        return Route.of("POST", path, Role.ADMIN, exchange -> schedule(exchange, action))
                .withBody()
                .withDryRun();
    }

    private void schedule(Exchange exchange, Power.Action action) throws IOException {
        if (exchange.dryRun()) {
            exchange.answer(power.plan());
            return;
        }
        String name =
                Objects.requireNonNullElse(exchange.body(Confirmation.class).name(), "");
        exchange.answer(HttpServletResponse.SC_ACCEPTED, power.schedule(action, name, exchange.actor()));
    }
}
