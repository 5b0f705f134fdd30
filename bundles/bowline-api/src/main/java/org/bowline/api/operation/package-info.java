/**
 * A common model for long-running actions, such as linking, rollouts and cluster changes. REST and the shell return
 * these records serialised as JSON.
 */
@NullMarked
@Version("2.0.0")
package org.bowline.api.operation;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
