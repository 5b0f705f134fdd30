/** The HTTP layer: routing, problem responses, JSON, and the HTTPS listener. */
@NullMarked
package org.bowline.rest.http;

import org.jspecify.annotations.NullMarked;
