/** User accounts, the TLS certificate and remote shell access for the Local UI and the REST API. */
@NullMarked
@Version("3.0.0")
package org.bowline.api.rest;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
