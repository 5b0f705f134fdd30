/** Receives content that users upload. */
@NullMarked
package org.bowline.content.upload;

import org.jspecify.annotations.NullMarked;
