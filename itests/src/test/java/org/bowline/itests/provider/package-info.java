/** The providers in {@code providers}, on several hosts in one JVM. */
@NullMarked
package org.bowline.itests.provider;

import org.jspecify.annotations.NullMarked;
