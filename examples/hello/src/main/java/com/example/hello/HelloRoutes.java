package com.example.hello;

import java.io.IOException;
import java.util.List;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Adds {@code POST /api/v1/hello/NAME}. */
@Component
@RoutePaths("/hello")
public final class HelloRoutes implements Routes {
    private final Greeter greeter;

    @Activate
    public HelloRoutes(@Reference Greeter greeter) {
        this.greeter = greeter;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.of("POST", "/hello/{host}", Role.OPERATOR, this::greet)
                .describedAs("Greets another host.")
                .returns(Greeter.Greeting.class));
    }

    private void greet(Exchange exchange) throws IOException {
        exchange.respond(greeter.greet(exchange.pathParameter("host")));
    }
}
