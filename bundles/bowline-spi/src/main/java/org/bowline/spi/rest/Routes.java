package org.bowline.spi.rest;

import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/** A service that adds routes to the REST API. Its class must be annotated with {@link RoutePaths}. */
@ConsumerType
public interface Routes {
    /**
     * Called once, when the service is registered; must not block. If another service already has the same method and
     * path, the route is ignored and an error is logged.
     */
    List<Route> routes();
}
