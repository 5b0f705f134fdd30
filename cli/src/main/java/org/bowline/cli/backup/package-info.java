/** Reads backups without an agent, using the jars of the backup and volumes modules. */
@NullMarked
package org.bowline.cli.backup;

import org.jspecify.annotations.NullMarked;
