/** Fakes of the module interfaces for unit tests, and checkers for the behaviour of hosts. */
@NullMarked
package org.bowline.testkit;

import org.jspecify.annotations.NullMarked;
