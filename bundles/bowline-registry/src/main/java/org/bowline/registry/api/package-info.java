/** What the registry offers to other modules. Drivers use it to find where engines pull images. */
@NullMarked
@Version("1.0.0")
package org.bowline.registry.api;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
