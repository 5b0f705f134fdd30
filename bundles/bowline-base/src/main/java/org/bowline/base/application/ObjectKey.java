package org.bowline.base.application;

import com.fasterxml.jackson.databind.JsonNode;

/** Identifies an object in a cluster. */
public record ObjectKey(String kind, String namespace, String name) {
    public static final String DEFINITION = "CustomResourceDefinition";

    /** @param defaultNamespace used if the object specifies none, even if its kind has no namespaces */
    public static ObjectKey of(JsonNode object, String defaultNamespace) {
        String own = object.at("/metadata/namespace").asText("");
        return new ObjectKey(
                object.path("kind").asText(),
                own.isEmpty() ? defaultNamespace : own,
                object.at("/metadata/name").asText());
    }

    /** Returns {@code Kind namespace/name}. */
    @Override
    public String toString() {
        return kind + " " + namespace + "/" + name;
    }
}
