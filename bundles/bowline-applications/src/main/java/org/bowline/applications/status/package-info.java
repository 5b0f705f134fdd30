/** Observes the applications, explains their problems, and reads their logs and events. */
@NullMarked
package org.bowline.applications.status;

import org.jspecify.annotations.NullMarked;
