/** The provider format: the archive, its provider.yaml and the template variables. */
@NullMarked
package org.bowline.driver.process.provider;

import org.jspecify.annotations.NullMarked;
