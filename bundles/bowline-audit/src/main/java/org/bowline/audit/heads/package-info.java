/** Records the audit log heads that other hosts publish. */
@NullMarked
package org.bowline.audit.heads;

import org.jspecify.annotations.NullMarked;
