package org.bowline.spi.rest;

import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/** A service that adds routes to the REST API. Its class must be annotated with {@link RoutePaths}. */
@ConsumerType
public interface Routes {
    /**
     * Returns the routes. Called once, when the service is registered, and must not block. If another service already
     * has a route with the same method and path, the new route is ignored and an error is logged.
     */
    List<Route> routes();
}
