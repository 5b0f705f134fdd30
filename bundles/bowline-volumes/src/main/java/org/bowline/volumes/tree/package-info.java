/** The format of a snapshot, and its storage as chunks. */
@NullMarked
package org.bowline.volumes.tree;

import org.jspecify.annotations.NullMarked;
