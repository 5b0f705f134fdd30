/** What a provider is: its archive, its provider.yaml, and the values of its variables. */
@NullMarked
package org.bowline.driver.process.provider;

import org.jspecify.annotations.NullMarked;
