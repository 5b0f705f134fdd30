/** The network interfaces of this machine. */
@NullMarked
package org.bowline.base.net;

import org.jspecify.annotations.NullMarked;
