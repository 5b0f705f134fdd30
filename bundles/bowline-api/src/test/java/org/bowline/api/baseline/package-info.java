/** Fails the build if an exported package changes without the required version increment. */
@org.jspecify.annotations.NullMarked
package org.bowline.api.baseline;
