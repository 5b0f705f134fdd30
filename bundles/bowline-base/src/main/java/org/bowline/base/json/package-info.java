/** Shared JSON configuration. */
@NullMarked
package org.bowline.base.json;

import org.jspecify.annotations.NullMarked;
