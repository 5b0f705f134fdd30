/** Real Kubernetes on packaged agents, for the tests, the demo and the benchmark. Requires Linux and root. */
@NullMarked
package org.bowline.itests.kubernetes;

import org.jspecify.annotations.NullMarked;
