package org.bowline.applications.helm;

import org.bowline.applications.model.ReleaseName;
import org.bowline.kubernetes.client.api.HelmAnnotations;
import tools.jackson.databind.JsonNode;

/** The label and the annotations by which Helm recognises an object of a release. A missing one is empty. */
public record Ownership(String manager, String release, String namespace) {
    public static final String MANAGER = "app.kubernetes.io/managed-by";

    /** Returns what Helm expects of the release's objects. */
    public static Ownership of(ReleaseName release) {
        return new Ownership("Helm", release.name(), release.namespace());
    }

    public static Ownership read(JsonNode object) {
        JsonNode annotations = object.at("/metadata/annotations");
        return new Ownership(
                object.at("/metadata/labels").path(MANAGER).asString(""),
                annotations.path(HelmAnnotations.RELEASE_NAME).asString(""),
                annotations.path(HelmAnnotations.RELEASE_NAMESPACE).asString(""));
    }

    /** Returns whether the object belongs to another release than the given one. */
    public boolean conflictsWith(ReleaseName other) {
        return !release.isEmpty() && !(release.equals(other.name()) && namespace.equals(other.namespace()));
    }

    /** Returns the label and the annotations, as part of a sentence. */
    public String describe() {
        return "the label %s=%s and the annotations %s=%s and %s=%s"
                .formatted(
                        MANAGER,
                        manager,
                        HelmAnnotations.RELEASE_NAME,
                        release,
                        HelmAnnotations.RELEASE_NAMESPACE,
                        namespace);
    }
}
