/** The feed, which streams committed changes from any voter to the followers. */
@NullMarked
package org.bowline.group.feed;

import org.jspecify.annotations.NullMarked;
