/** Merges, compares and masks Helm values. */
@NullMarked
package org.bowline.applications.values;

import org.jspecify.annotations.NullMarked;
