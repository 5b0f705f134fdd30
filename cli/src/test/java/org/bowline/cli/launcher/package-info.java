/** Tests the launcher scripts bin/bowline-agent and bin/bowline-jvm, using a shell script in place of the JVM. */
@NullMarked
package org.bowline.cli.launcher;

import org.jspecify.annotations.NullMarked;
