/** Group membership and the replicated state that all members share. */
@NullMarked
@Version("1.4.0")
package org.bowline.api.group;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
