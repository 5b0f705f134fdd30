/**
 * Bringing every host of the group to the release that the group wants: signed releases, the order to roll one out, and
 * how far each host is. What Jackson makes of these records is what REST and the shell answer.
 */
@NullMarked
@Version("2.0.0")
package org.bowline.api.update;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
