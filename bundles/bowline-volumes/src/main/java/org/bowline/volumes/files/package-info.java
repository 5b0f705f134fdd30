/** Reads directories into snapshots, and writes them back. */
@NullMarked
package org.bowline.volumes.files;

import org.jspecify.annotations.NullMarked;
