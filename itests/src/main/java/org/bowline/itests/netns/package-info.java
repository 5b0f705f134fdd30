/**
 * Runs packaged agents in separate network namespaces to test partitions, packet loss and address changes. Requires
 * root.
 */
@NullMarked
package org.bowline.itests.netns;

import org.jspecify.annotations.NullMarked;
