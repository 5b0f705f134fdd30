/**
 * Shared and host-local settings: their forms, values, change history and state on each host. REST and the shell return
 * these records serialised as JSON.
 */
@NullMarked
@Version("3.0.1")
package org.bowline.api.settings;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
