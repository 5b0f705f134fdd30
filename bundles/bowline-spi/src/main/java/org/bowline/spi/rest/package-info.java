/**
 * The extension points of the REST API. A module extends the API by registering {@link org.bowline.spi.rest.Routes} and
 * {@link org.bowline.spi.rest.EventSource} services. {@code bowline-rest} authenticates the client, checks the role,
 * reports refusals, and describes the routes in {@code /api/v1/openapi.json}.
 */
@NullMarked
@Version("1.0.0")
package org.bowline.spi.rest;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
