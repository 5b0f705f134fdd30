/** Reads settings forms from Metatype definitions, and validates their values. */
@NullMarked
package org.bowline.settings.form;

import org.jspecify.annotations.NullMarked;
