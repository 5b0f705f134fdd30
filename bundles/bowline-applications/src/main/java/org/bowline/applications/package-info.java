/** Installs, upgrades and monitors applications. Helm renders the charts and owns the releases. */
@NullMarked
package org.bowline.applications;

import org.jspecify.annotations.NullMarked;
