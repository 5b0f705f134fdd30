/**
 * Pairing tokens, linking and unlinking, and the table of linked hosts. REST and the shell return these records
 * serialised as JSON.
 */
@NullMarked
@Version("3.2.0")
package org.bowline.api.pairing;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
