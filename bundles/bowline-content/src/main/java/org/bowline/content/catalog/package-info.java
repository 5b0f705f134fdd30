/** The group's content catalog, and the content that was set aside after a takeover. */
@NullMarked
package org.bowline.content.catalog;

import org.jspecify.annotations.NullMarked;
