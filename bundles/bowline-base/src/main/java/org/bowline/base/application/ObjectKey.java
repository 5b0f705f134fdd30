package org.bowline.base.application;

import tools.jackson.databind.JsonNode;

/** Identifies an object in a cluster. */
public record ObjectKey(String kind, String namespace, String name) {
    public static final String DEFINITION = "CustomResourceDefinition";

    /** @param defaultNamespace used if the object specifies none, even if its kind has no namespaces */
    public static ObjectKey of(JsonNode object, String defaultNamespace) {
        String own = object.at("/metadata/namespace").asString("");
        return new ObjectKey(
                object.path("kind").asString(""),
                own.isEmpty() ? defaultNamespace : own,
                object.at("/metadata/name").asString(""));
    }

    /** Returns {@code Kind namespace/name}. */
    @Override
    public String toString() {
        return kind + " " + namespace + "/" + name;
    }
}
