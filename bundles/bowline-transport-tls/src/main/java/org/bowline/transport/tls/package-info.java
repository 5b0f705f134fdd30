/** Byte streams to authenticated peers over TLS 1.3, using the JDK's JSSE. */
@NullMarked
package org.bowline.transport.tls;

import org.jspecify.annotations.NullMarked;
