package org.bowline.spi.rest;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.osgi.annotation.bundle.Header;

/**
 * The paths at or below which a {@link Routes} service has its routes. bnd copies them into the bundle's manifest, so
 * that clients get 503 rather than 404 while the module is installed but the service is not available.
 */
@Header(name = RoutePaths.HEADER, value = "${#value}")
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface RoutePaths {
    /** The manifest header, a comma-separated list. */
    String HEADER = "Bowline-Routes";

    /** Paths below {@code /api/v1}, such as {@code /hosts}. No other service may have the same one. */
    String[] value();
}
