/** The keys and the cipher of snapshots. The command line also uses them, without OSGi and without a logger. */
@NullMarked
package org.bowline.volumes.keys;

import org.jspecify.annotations.NullMarked;
