/** The REST API at {@code /api/v1}. The routes of a module are unavailable while that module is stopped. */
@NullMarked
package org.bowline.rest;

import org.jspecify.annotations.NullMarked;
