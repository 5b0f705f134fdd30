/** Receives application packages and updates, and exports the inventory against which updates are packed. */
@NullMarked
package org.bowline.applications.transfer;

import org.jspecify.annotations.NullMarked;
