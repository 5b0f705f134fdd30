/** A tamper-evident log of the actions that were performed or refused on this host. */
@NullMarked
package org.bowline.audit;

import org.jspecify.annotations.NullMarked;
