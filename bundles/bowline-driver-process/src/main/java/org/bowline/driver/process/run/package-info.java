/** Keeps one process running, whoever started it: an agent may die and be replaced meanwhile. */
@NullMarked
package org.bowline.driver.process.run;

import org.jspecify.annotations.NullMarked;
