/** A randomised test of data safety: seeded schedules of faults and operations, and a checker for their results. */
@NullMarked
package org.bowline.testkit.safety;

import org.jspecify.annotations.NullMarked;
