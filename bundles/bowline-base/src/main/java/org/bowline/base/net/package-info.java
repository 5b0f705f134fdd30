/** The network interfaces of this machine, and the passwords in URLs. */
@NullMarked
package org.bowline.base.net;

import org.jspecify.annotations.NullMarked;
