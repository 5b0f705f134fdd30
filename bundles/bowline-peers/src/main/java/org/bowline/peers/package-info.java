/** Opens, accepts and monitors named streams over the available transports. */
@NullMarked
package org.bowline.peers;

import org.jspecify.annotations.NullMarked;
