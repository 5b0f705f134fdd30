package org.bowline.applications.model;

/**
 * An operation on an application that continues in the background.
 *
 * @param operation its id under {@code /operations}
 */
public record StartedChange(String operation, String name, String namespace) {}
