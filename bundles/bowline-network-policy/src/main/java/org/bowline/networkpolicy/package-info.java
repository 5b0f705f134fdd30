/** Enforces NetworkPolicies. */
@NullMarked
package org.bowline.networkpolicy;

import org.jspecify.annotations.NullMarked;
