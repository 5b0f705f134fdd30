/** Carries out the requested operations, and cleans up after them. */
@NullMarked
package org.bowline.applications.operation;

import org.jspecify.annotations.NullMarked;
