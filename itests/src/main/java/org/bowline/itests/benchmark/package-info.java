/** Measures how content reaches packed agents over shaped links. The script {@code itests/benchmark} starts it. */
@NullMarked
package org.bowline.itests.benchmark;

import org.jspecify.annotations.NullMarked;
