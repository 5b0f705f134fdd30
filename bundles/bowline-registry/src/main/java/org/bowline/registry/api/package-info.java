/** The registry API for other modules. Drivers use it to find out where container engines should pull images from. */
@NullMarked
@Version("1.0.0")
package org.bowline.registry.api;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
