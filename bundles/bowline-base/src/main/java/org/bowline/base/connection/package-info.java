/** Limits and deadlines for connections that have not authenticated yet. */
@NullMarked
package org.bowline.base.connection;

import org.jspecify.annotations.NullMarked;
