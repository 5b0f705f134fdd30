package org.bowline.monitoring.alert;

import java.io.IOException;
import java.util.List;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.ItemList;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code /api/v1/alerts/test}: sends a test to the receivers of alerts. */
@Component
@RoutePaths("/alerts/test")
public final class AlertsRoutes implements Routes {
    private final Alerts alerts;

    @Activate
    public AlertsRoutes(@Reference Alerts alerts) {
        this.alerts = alerts;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.of(
                        "POST",
                        "/alerts/test",
                        Role.ADMIN,
                        "Sends a test alert from this host to all receivers, and waits for them.",
                        this::test)
                .returnsList(Alerts.Delivery.class));
    }

    private void test(Exchange exchange) throws IOException {
        exchange.respond(new ItemList<>(alerts.test(exchange.actor())));
    }
}
