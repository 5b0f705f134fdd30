/** Serves Karaf's shell to {@code bin/bowline}, locally over a Unix domain socket and remotely through the REST API. */
@NullMarked
package org.bowline.shell.server;

import org.jspecify.annotations.NullMarked;
