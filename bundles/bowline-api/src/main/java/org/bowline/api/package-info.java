/** Types that all modules use: actors, refusals, subscriptions and name validation. */
@NullMarked
@Version("3.1.0")
package org.bowline.api;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
