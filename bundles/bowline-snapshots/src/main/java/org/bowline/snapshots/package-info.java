/** Snapshots of volumes: the operations, routes and reports that users see. */
@NullMarked
package org.bowline.snapshots;

import org.jspecify.annotations.NullMarked;
