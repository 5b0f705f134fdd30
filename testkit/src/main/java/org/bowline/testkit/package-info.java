/** Fake implementations of the module interfaces for unit tests, and checkers that verify the behaviour of hosts. */
@NullMarked
package org.bowline.testkit;

import org.jspecify.annotations.NullMarked;
