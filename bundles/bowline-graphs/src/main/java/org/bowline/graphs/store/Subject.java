package org.bowline.graphs.store;

/**
 * A thing that has graphs.
 *
 * @param id a host's id, an application's {@code NAME@NAMESPACE}, or a volume's claim as {@code NAMESPACE/NAME}. The
 *     claim stays the same when the volume is restored or moved
 */
public record Subject(SubjectKind kind, String id) {}
