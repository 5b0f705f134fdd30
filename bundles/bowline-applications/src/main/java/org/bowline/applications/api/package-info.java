/** Declarative access to applications for other modules. */
@NullMarked
@Version("1.0.0")
package org.bowline.applications.api;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
