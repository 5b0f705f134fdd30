package org.bowline.driver.process.provider;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The host-specific values of template variables.
 *
 * @param files the directory that contains the unpacked provider
 * @param data the node's data directory
 * @param registry the address of the host's registry; empty if unknown
 */
public record NodeContext(Path files, Path data, Optional<String> registry) {}
