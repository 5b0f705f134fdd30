/**
 * Tests the current and previous releases together in one group. These tests run in the {@code previous} profile, which
 * builds the previous release from its commit.
 */
@NullMarked
package org.bowline.itests.previous;

import org.jspecify.annotations.NullMarked;
