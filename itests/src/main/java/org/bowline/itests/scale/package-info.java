/** Scalability measurements with many agents, links and changes. */
@NullMarked
package org.bowline.itests.scale;

import org.jspecify.annotations.NullMarked;
