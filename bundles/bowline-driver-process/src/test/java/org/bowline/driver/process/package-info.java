@NullMarked
package org.bowline.driver.process;

import org.jspecify.annotations.NullMarked;
