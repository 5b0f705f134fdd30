/** A real Kubernetes API server for the tests of controllers. */
@NullMarked
package org.bowline.testkit.kubernetes;

import org.jspecify.annotations.NullMarked;
