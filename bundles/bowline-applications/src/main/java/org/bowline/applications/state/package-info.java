/** The record of each application and its running operation, in the group's replicated state. */
@NullMarked
package org.bowline.applications.state;

import org.jspecify.annotations.NullMarked;
