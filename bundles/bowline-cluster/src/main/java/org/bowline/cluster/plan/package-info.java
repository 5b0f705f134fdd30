/** Validates cluster changes and describes their effects. */
@NullMarked
package org.bowline.cluster.plan;

import org.jspecify.annotations.NullMarked;
