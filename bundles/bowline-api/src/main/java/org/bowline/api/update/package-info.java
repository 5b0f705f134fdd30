/**
 * Signed releases, and rollouts that install them on every host in the group. REST and the shell return these records
 * serialised as JSON.
 */
@NullMarked
@Version("3.0.0")
package org.bowline.api.update;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
