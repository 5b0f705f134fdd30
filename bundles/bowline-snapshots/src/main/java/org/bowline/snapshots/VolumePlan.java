package org.bowline.snapshots;

import java.util.List;

/**
 * What a request does.
 *
 * @param effects sentences for the user, including which changes are lost
 * @param operation the id of the operation under {@code /operations}; empty if none was started
 */
public record VolumePlan(List<String> effects, String operation) {}
