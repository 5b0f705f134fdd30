/** Helpers for drivers that run programs on a Linux host. */
@NullMarked
package org.bowline.base.process;

import org.jspecify.annotations.NullMarked;
