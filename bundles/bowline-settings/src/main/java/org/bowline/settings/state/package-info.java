/** Stores settings and their journal, either in the group's slices or in a local file. */
@NullMarked
package org.bowline.settings.state;

import org.jspecify.annotations.NullMarked;
