/** Tests the installer with hand-written requests, on packaged agents that are killed during the installation. */
@org.jspecify.annotations.NullMarked
package org.bowline.itests.installer;
