/** Plans a rollout: what a release changes, what must restart, and the order in which hosts are updated. */
@NullMarked
package org.bowline.update.plan;

import org.jspecify.annotations.NullMarked;
