/** Asks the OSGi framework which modules are running. */
@NullMarked
package org.bowline.base.module;

import org.jspecify.annotations.NullMarked;
