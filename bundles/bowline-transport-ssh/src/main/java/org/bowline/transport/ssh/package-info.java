/** Byte streams to authenticated peers over SSH, using Apache MINA SSHD. */
@NullMarked
package org.bowline.transport.ssh;

import org.jspecify.annotations.NullMarked;
