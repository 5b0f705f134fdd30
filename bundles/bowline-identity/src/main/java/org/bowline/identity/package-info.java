/** Stores this host's key and the keys of the hosts that it trusts. */
@NullMarked
package org.bowline.identity;

import org.jspecify.annotations.NullMarked;
