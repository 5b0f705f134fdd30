/** Builds, signs and inspects releases offline. {@link org.bowline.base.release} defines their format. */
@NullMarked
package org.bowline.cli.release;

import org.jspecify.annotations.NullMarked;
