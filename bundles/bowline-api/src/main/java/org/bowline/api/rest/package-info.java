/** Who may use the Local UI and REST. */
@NullMarked
@Version("2.0.0")
package org.bowline.api.rest;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
