/**
 * The cluster of a group: which hosts have a role in it, what a role runs, and the way in for whoever brings something
 * else to run. What Jackson makes of the views is what REST and the shell answer.
 */
@NullMarked
@Version("2.1.0")
package org.bowline.api.cluster;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
