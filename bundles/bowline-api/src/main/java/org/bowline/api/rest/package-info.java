/** Who may use the Local UI and REST, and where a plug-in puts a servlet of its own. */
@NullMarked
@Version("1.1.0")
package org.bowline.api.rest;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
