/** Reads directories into snapshots, and writes them back. */
@NullMarked
package org.bowline.snapshots.files;

import org.jspecify.annotations.NullMarked;
