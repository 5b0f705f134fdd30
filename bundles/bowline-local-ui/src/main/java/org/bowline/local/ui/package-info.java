/** The Local UI: its own files, the files contributed by other modules, and the servlet that serves them. */
@NullMarked
package org.bowline.local.ui;

import org.jspecify.annotations.NullMarked;
