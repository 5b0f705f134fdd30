/** {@code bowline pack}: builds the files that are carried to an airgapped site. */
@NullMarked
package org.bowline.cli.pack;

import org.jspecify.annotations.NullMarked;
