package org.bowline.applications.helm;

/** Identifies an object in a cluster. */
public record ObjectKey(String kind, String namespace, String name) {
    /** Returns {@code Kind namespace/name}. */
    @Override
    public String toString() {
        return kind + " " + namespace + "/" + name;
    }
}
