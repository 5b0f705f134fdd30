/** Links new hosts automatically using a token in their configuration file. */
@NullMarked
package org.bowline.jointokens;

import org.jspecify.annotations.NullMarked;
