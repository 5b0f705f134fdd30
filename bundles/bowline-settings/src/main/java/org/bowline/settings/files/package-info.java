/** Keeps the content that the group has chosen as files in a folder of this host. */
@NullMarked
package org.bowline.settings.files;

import org.jspecify.annotations.NullMarked;
