@NullMarked
package org.bowline.driver.process.run;

import org.jspecify.annotations.NullMarked;
