@NullMarked
package org.bowline.content.image;

import org.jspecify.annotations.NullMarked;
