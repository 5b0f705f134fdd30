/** Lists the OSGi bundles and components in this agent, and serves the list to other hosts. */
@NullMarked
package org.bowline.update.inventory;

import org.jspecify.annotations.NullMarked;
