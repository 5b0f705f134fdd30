/** This host's identity and configuration, and the keys that it trusts. */
@NullMarked
@Version("1.9.0")
package org.bowline.api.identity;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
