/** Requests and responses between agents. */
@NullMarked
package org.bowline.base.rpc;

import org.jspecify.annotations.NullMarked;
