package org.bowline.applications.model;

/**
 * A changed image or value.
 *
 * @param from the current state; empty if it is new
 * @param to the state afterwards; empty if it is removed
 */
public record Difference(String name, String from, String to) {
    /** Returns a text such as {@code 1 -> 2}. */
    public String describe() {
        String after = to.isEmpty() ? "removed" : to;
        return from.isEmpty() ? after : from + " -> " + after;
    }
}
