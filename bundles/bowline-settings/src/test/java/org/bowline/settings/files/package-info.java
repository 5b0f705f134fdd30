@NullMarked
package org.bowline.settings.files;

import org.jspecify.annotations.NullMarked;
