/** Tests the Local UI of packaged agents in a real browser. Run by the {@code browser} profile. */
@NullMarked
package org.bowline.itests.browser;

import org.jspecify.annotations.NullMarked;
