/** Reads the audit logs of other hosts over {@code audit/1}. */
@NullMarked
package org.bowline.audit.wire;

import org.jspecify.annotations.NullMarked;
