/** Runs Helm, and reads the releases that it stores. */
@NullMarked
package org.bowline.applications.helm;

import org.jspecify.annotations.NullMarked;
