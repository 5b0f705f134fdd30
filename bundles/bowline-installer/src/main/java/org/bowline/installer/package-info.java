/**
 * Installs the requested modules, monitors them, and rolls back if they fail. The installer communicates only through
 * files and uses no classes from other modules, so it keeps working when all of them are down.
 */
@NullMarked
package org.bowline.installer;

import org.jspecify.annotations.NullMarked;
