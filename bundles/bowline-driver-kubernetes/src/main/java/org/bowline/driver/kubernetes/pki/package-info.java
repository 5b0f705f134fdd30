/** The cluster's certificate authorities, and the certificates that they issue. */
@NullMarked
package org.bowline.driver.kubernetes.pki;

import org.jspecify.annotations.NullMarked;
