/**
 * The site file, its variables and the receipt. {@code bowline pack} and {@code bowline show} use these classes too.
 */
@NullMarked
package org.bowline.site.file;

import org.jspecify.annotations.NullMarked;
