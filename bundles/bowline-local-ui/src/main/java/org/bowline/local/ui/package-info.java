/** The Local UI: its own files and those that other modules add, and the servlet that serves them. */
@NullMarked
package org.bowline.local.ui;

import org.jspecify.annotations.NullMarked;
