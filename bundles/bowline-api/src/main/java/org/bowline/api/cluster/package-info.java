/**
 * The group's cluster: its nodes, their roles, and the extension point for drivers. REST and the shell return the view
 * records serialised as JSON.
 */
@NullMarked
@Version("4.0.0")
package org.bowline.api.cluster;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
