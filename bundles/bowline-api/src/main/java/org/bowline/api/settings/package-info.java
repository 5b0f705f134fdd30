/**
 * Settings of the whole group and of single hosts: what there is to set, what it is now, who changed it, and on which
 * host it is in effect. What Jackson makes of these records is what REST and the shell answer.
 */
@NullMarked
@Version("2.0.0")
package org.bowline.api.settings;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
