/** The protocol between {@code bin/bowline} and the agent's shell. */
@NullMarked
package org.bowline.base.shell;

import org.jspecify.annotations.NullMarked;
