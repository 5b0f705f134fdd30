/** The format of the Kubernetes bundle, which {@code bowline pack kubernetes} writes and the agent reads. */
@NullMarked
package org.bowline.base.kubernetes;

import org.jspecify.annotations.NullMarked;
