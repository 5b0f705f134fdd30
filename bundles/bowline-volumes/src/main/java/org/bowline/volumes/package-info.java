/** Snapshots of volumes: the operations, routes and reports that users see. */
@NullMarked
package org.bowline.volumes;

import org.jspecify.annotations.NullMarked;
