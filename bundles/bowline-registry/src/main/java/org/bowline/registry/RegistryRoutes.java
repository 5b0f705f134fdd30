package org.bowline.registry;

import java.io.IOException;
import java.util.List;
import org.bowline.registry.api.ImageRegistry;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * {@code /api/v1/registry}: shows the address of this host's registry, and the configuration files that make container
 * engines pull from it.
 */
@Component
@RoutePaths("/registry")
public final class RegistryRoutes implements Routes {

    private final ImageRegistry registry;

    @Activate
    public RegistryRoutes(@Reference ImageRegistry registry) {
        this.registry = registry;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/registry", Role.VIEWER, exchange -> exchange.respond(registry.view()))
                        .describedAs("Shows this host's registry and the mirror files for container engines.")
                        .returns(ImageRegistry.View.class),
                Route.of("POST", "/registry/mirrors/{engine}", Role.ADMIN, this::write)
                        .describedAs("Writes the mirror file for podman, containerd or docker."
                                + " Requires 'bowline manage-host' or system.apply.")
                        .returns(ImageRegistry.Mirror.class));
    }

    private void write(Exchange exchange) throws IOException {
        exchange.respond(registry.write(exchange.pathParameter("engine"), exchange.actor()));
    }
}
