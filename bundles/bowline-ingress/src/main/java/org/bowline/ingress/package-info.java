/** Serves Ingresses with Traefik and HTTPS. */
@NullMarked
package org.bowline.ingress;

import org.jspecify.annotations.NullMarked;
