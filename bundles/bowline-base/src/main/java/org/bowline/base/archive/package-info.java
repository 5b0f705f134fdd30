/** Reads and writes tar archives, and limits the resources that an untrusted archive can use. */
@NullMarked
package org.bowline.base.archive;

import org.jspecify.annotations.NullMarked;
