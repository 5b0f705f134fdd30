/** The client behind {@code bin/bowline}. It uses plain Java without frameworks, so that it starts quickly. */
@NullMarked
package org.bowline.cli;

import org.jspecify.annotations.NullMarked;
