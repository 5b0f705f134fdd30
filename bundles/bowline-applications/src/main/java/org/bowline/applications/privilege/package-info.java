/** Finds out what a chart may do outside its namespace, and keeps that namespace confined. */
@NullMarked
package org.bowline.applications.privilege;

import org.jspecify.annotations.NullMarked;
