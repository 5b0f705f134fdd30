/** The desired and reported state of a node, and the layout of its files. */
@NullMarked
package org.bowline.driver.kubernetes.model;

import org.jspecify.annotations.NullMarked;
