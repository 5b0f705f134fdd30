@NullMarked
package org.bowline.cli.pack;

import org.jspecify.annotations.NullMarked;
