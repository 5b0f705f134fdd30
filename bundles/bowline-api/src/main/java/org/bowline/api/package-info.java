/** Types that every module uses: who asked, what is refused and why, how a watch ends, what may be a name. */
@NullMarked
@Version("2.0.0")
package org.bowline.api;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
