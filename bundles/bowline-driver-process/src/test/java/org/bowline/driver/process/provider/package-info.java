@NullMarked
package org.bowline.driver.process.provider;

import org.jspecify.annotations.NullMarked;
