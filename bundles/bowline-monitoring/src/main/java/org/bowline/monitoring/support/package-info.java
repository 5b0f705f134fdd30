/** Provides access to agent logs and creates support bundles. */
@NullMarked
package org.bowline.monitoring.support;

import org.jspecify.annotations.NullMarked;
