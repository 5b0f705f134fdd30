/** Reads YAML that people write, with the line of each mistake. */
@NullMarked
package org.bowline.base.yaml;

import org.jspecify.annotations.NullMarked;
