package org.bowline.driver.process.provider;

import java.nio.file.Path;
import java.util.Optional;

/**
 * What this host adds to the variables of an assignment.
 *
 * @param files the folder with what came with the provider
 * @param data the folder in which the node keeps what is its own
 * @param registry the address of the host's registry; empty if that is not known
 */
public record NodeContext(Path files, Path data, Optional<String> registry) {}
