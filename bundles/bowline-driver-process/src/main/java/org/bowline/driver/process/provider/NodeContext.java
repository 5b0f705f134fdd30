package org.bowline.driver.process.provider;

import java.nio.file.Path;

/**
 * The host-specific values of template variables.
 *
 * @param files the directory that contains the unpacked provider
 * @param data the node's data directory
 */
public record NodeContext(Path files, Path data) {}
