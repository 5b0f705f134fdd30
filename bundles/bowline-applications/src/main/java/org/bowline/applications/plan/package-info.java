/** Works out what an operation would change, and whether it is possible. */
@NullMarked
package org.bowline.applications.plan;

import org.jspecify.annotations.NullMarked;
