package org.bowline.rest;

import jakarta.servlet.Servlet;
import java.io.IOException;
import java.util.List;
import org.bowline.api.content.ImageRegistry;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.Exchange;
import org.bowline.rest.http.RestServlet;
import org.bowline.rest.http.Role;
import org.bowline.rest.http.Route;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code /api/v1/registry}: where this host's registry listens, and the files that make engines pull from it. */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = {"/registry", "/registry/*"})
public final class RegistryServlet extends ApiServlet {

    private final ImageRegistry registry;

    @Activate
    public RegistryServlet(@Reference ImageRegistry registry) {
        this.registry = registry;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/registry", Role.VIEWER, exchange -> exchange.answer(registry.view())),
                Route.of("POST", "/registry/mirrors/{engine}", Role.ADMIN, this::write));
    }

    private void write(Exchange exchange) throws IOException {
        exchange.answer(registry.write(exchange.value("engine"), exchange.actor()));
    }
}
