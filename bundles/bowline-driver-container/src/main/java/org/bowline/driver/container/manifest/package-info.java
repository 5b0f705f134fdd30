/**
 * Reads a Kubernetes manifest, and says which pods one node runs. The fields are those of the API of Kubernetes 1.31.
 */
@NullMarked
package org.bowline.driver.container.manifest;

import org.jspecify.annotations.NullMarked;
