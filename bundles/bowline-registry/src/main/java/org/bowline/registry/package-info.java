/** Implements the read-only part of the OCI Distribution Specification 1.1, backed by the content on this host. */
@NullMarked
package org.bowline.registry;

import org.jspecify.annotations.NullMarked;
