/** Parses and validates {@code etc/bowline.yaml}, and publishes its values to the modules. */
@NullMarked
package org.bowline.identity.host;

import org.jspecify.annotations.NullMarked;
