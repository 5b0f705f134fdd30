/** The plan that a user reviews before a change, and the check that the confirmed plan is the one that is executed. */
@NullMarked
@Version("2.1.0")
package org.bowline.api.plan;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
