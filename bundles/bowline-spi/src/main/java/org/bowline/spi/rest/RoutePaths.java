package org.bowline.spi.rest;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.osgi.annotation.bundle.Header;

/**
 * Declares the path prefixes of a {@link Routes} service. bnd copies them into the module's manifest, so that clients
 * get 503 rather than 404 while the module is installed but the service is unavailable.
 */
@Header(name = RoutePaths.HEADER, value = "${#value}")
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface RoutePaths {
    /** The name of the manifest header. Its value is a comma-separated list of paths. */
    String HEADER = "Bowline-Routes";

    /**
     * The paths under {@code /api/v1}, such as {@code /hosts}. Only one service can declare a path, but another one can
     * declare a longer path below it.
     */
    String[] value();
}
