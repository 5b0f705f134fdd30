package org.bowline.power;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code /api/v1/host/reboot} and {@code /api/v1/host/poweroff}: takes this machine down. */
@Component
@RoutePaths({"/host/reboot", "/host/poweroff"})
public final class PowerRoutes implements Routes {
    private final Power power;

    @Activate
    public PowerRoutes(@Reference Power power) {
        this.power = power;
    }

    record Confirmation(Optional<String> name) {}

    @Override
    public List<Route> routes() {
        return List.of(
                route("/host/reboot", Power.Action.REBOOT, "Reboots"),
                route("/host/poweroff", Power.Action.POWEROFF, "Shuts down"));
    }

    private Route route(String path, Power.Action action, String verb) {
        String summary = verb + " this machine after a few seconds. Requires system.apply, root, and the host's name.";
        return Route.of("POST", path, Role.ADMIN, summary, exchange -> schedule(exchange, action))
                .withBody(Confirmation.class)
                .withDryRun(Power.Plan.class)
                .returns(202, Power.Plan.class);
    }

    private void schedule(Exchange exchange, Power.Action action) throws IOException {
        if (exchange.dryRun()) {
            exchange.respond(power.plan());
            return;
        }
        String name = exchange.body(Confirmation.class).name().orElse("");
        exchange.respond(202, power.schedule(action, name, exchange.actor()));
    }
}
