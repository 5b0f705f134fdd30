/** The format of application packages, which {@code bowline pack} writes and the applications module reads. */
@NullMarked
package org.bowline.base.application;

import org.jspecify.annotations.NullMarked;
