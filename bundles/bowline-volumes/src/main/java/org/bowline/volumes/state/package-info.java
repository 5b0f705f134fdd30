/** The snapshots, jobs and settings in the group's state. */
@NullMarked
package org.bowline.volumes.state;

import org.jspecify.annotations.NullMarked;
