/** Reads hand-written YAML, and reports each error with its line number. */
@NullMarked
package org.bowline.base.yaml;

import org.jspecify.annotations.NullMarked;
