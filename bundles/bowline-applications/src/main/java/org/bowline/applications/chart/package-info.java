/** Finds the installable charts in the group's content, and checks their signatures. */
@NullMarked
package org.bowline.applications.chart;

import org.jspecify.annotations.NullMarked;
