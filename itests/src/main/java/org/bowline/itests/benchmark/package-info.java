/** Measures content distribution between packaged agents over shaped links. Run it with {@code itests/benchmark}. */
@NullMarked
package org.bowline.itests.benchmark;

import org.jspecify.annotations.NullMarked;
