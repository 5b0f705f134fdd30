package org.bowline.rest;

import jakarta.servlet.Servlet;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.Exchange;
import org.bowline.rest.http.RestServlet;
import org.bowline.rest.http.Role;
import org.bowline.rest.http.Route;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code /api/v1/metrics}: for Prometheus. All is read at the scrape, and it answers while modules are away. */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = "/metrics")
public final class MetricsServlet extends ApiServlet {
    private final ModuleServices services;

    @Activate
    public MetricsServlet(@Reference ModuleServices services) {
        this.services = services;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.of("GET", "/metrics", Role.METRICS, this::scrape));
    }

    private void scrape(Exchange exchange) throws IOException {
        MetricsText text = new MetricsText();
        ModuleMetrics.write(text, services);
        JvmMetrics.write(text);
        byte[] bytes = text.bytes();
        exchange.response().setContentType(MetricsText.MEDIA_TYPE);
        exchange.answer(new ByteArrayInputStream(bytes), bytes.length);
    }
}
