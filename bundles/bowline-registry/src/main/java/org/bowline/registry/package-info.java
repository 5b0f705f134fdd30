/** The read side of the OCI Distribution Specification 1.1, served from the content of this host. */
@NullMarked
package org.bowline.registry;

import org.jspecify.annotations.NullMarked;
