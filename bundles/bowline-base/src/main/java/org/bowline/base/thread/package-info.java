/** Named threads, thread pools, backoff and reconciliation loops. */
@NullMarked
package org.bowline.base.thread;

import org.jspecify.annotations.NullMarked;
