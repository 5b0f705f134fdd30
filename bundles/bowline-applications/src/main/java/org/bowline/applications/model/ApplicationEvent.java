package org.bowline.applications.model;

import java.time.Instant;

/**
 * A Kubernetes event.
 *
 * @param object the kind and name of its subject, such as {@code Pod web-0}
 * @param count how often it has occurred
 */
public record ApplicationEvent(
        Instant time, boolean warning, String object, String reason, String message, int count) {}
