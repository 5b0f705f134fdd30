/** Contract tests that every transport must pass. */
@NullMarked
package org.bowline.testkit.transport;

import org.jspecify.annotations.NullMarked;
