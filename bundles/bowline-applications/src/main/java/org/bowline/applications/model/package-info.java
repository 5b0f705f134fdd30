/** The records that REST, the shell and the Local UI exchange with this module. None of them contains a secret. */
@NullMarked
package org.bowline.applications.model;

import org.jspecify.annotations.NullMarked;
