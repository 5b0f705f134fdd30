/**
 * Tests the current and the previous release in one group. Run by the {@code previous} profile, which builds the
 * previous release from its commit.
 */
@NullMarked
package org.bowline.itests.previous;

import org.jspecify.annotations.NullMarked;
