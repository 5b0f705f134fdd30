/** Writes, repairs, reads and verifies the audit log files on this host. */
@NullMarked
package org.bowline.audit.log;

import org.jspecify.annotations.NullMarked;
