/** Reconciles this host with its desired releases by sending requests to the installer. */
@NullMarked
package org.bowline.update.host;

import org.jspecify.annotations.NullMarked;
