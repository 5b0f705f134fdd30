package org.bowline.rest;

import jakarta.servlet.Servlet;
import java.io.IOException;
import java.util.List;
import org.bowline.api.monitoring.Alerts;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.Exchange;
import org.bowline.rest.http.ListAnswer;
import org.bowline.rest.http.RestServlet;
import org.bowline.rest.http.Role;
import org.bowline.rest.http.Route;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code /api/v1/alerts/test}: sends a test to the receivers of alerts. */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = "/alerts/test")
public final class AlertsServlet extends ApiServlet {
    private final Alerts alerts;

    @Activate
    public AlertsServlet(@Reference Alerts alerts) {
        this.alerts = alerts;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.of("POST", "/alerts/test", Role.ADMIN, this::test));
    }

    private void test(Exchange exchange) throws IOException {
        exchange.answer(new ListAnswer<>(alerts.test(exchange.actor())));
    }
}
