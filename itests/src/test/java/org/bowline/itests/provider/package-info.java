/** Tests the providers in {@code providers} with several hosts in one JVM. */
@NullMarked
package org.bowline.itests.provider;

import org.jspecify.annotations.NullMarked;
