/** Links new hosts by a token in their configuration file. */
@NullMarked
package org.bowline.jointokens;

import org.jspecify.annotations.NullMarked;
