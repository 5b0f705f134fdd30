package org.bowline.applications.operation;

import java.util.Map;
import java.util.Optional;
import org.bowline.applications.helm.Helm;
import org.bowline.applications.status.PodRollout;
import org.bowline.base.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes Helm the owner of the fields that stopping or starting has changed, by editing an object's
 * {@code managedFields} as kubectl does when it switches to server-side apply. Pure functions.
 *
 * <p>Helm resets only the fields that it owns when a chart does not set them. So its next upgrade or rollback starts a
 * stopped workload in the same update that replaces the template, and no pod of the earlier revision runs. It can also
 * still remove a setting such as {@code whenScaled: Delete} after a start has restored it.
 */
final class FieldHandover {
    /** The field manager of the patches whose fields are handed over. */
    static final String MANAGER = "bowline-switch";

    private static final String FIELDS = "fieldsV1";

    private FieldHandover() {}

    /** Returns a JSON merge patch, or empty if there is nothing to hand over. */
    static Optional<ObjectNode> toHelm(JsonNode object) {
        ObjectNode patch = Json.MAPPER.createObjectNode();
        ArrayNode entries = patch.putObject("metadata").putArray("managedFields");
        ObjectNode own = null;
        ObjectNode helm = null;
        for (JsonNode original : object.at("/metadata/managedFields")) {
            ObjectNode entry = original.deepCopy().asObject();
            if (isOf(entry, MANAGER, "Update")) {
                own = entry;
            } else if (isOf(entry, Helm.FIELD_MANAGER, "Apply")) {
                helm = entry;
            } else {
                entries.add(entry);
            }
        }
        if (own == null) {
            return Optional.empty();
        }
        ObjectNode fields = own.withObjectProperty(FIELDS);
        boolean stopped = object.at("/metadata/annotations").has(PodRollout.STOPPED);
        if (!stopped && fields.get("f:spec") instanceof ObjectNode spec) {
            spec.remove("f:replicas"); // an upgrade must not reset the number that an autoscaler has chosen
        }
        if (helm == null) { // another Helm client has installed the release with client-side apply
            entries.add(own.put("manager", Helm.FIELD_MANAGER).put("operation", "Apply"));
        } else {
            addAll(helm.withObjectProperty(FIELDS), fields);
            entries.add(helm);
        }
        return Optional.of(patch);
    }

    private static boolean isOf(JsonNode entry, String manager, String operation) {
        return entry.path("manager").asString("").equals(manager)
                && entry.path("operation").asString("").equals(operation);
    }

    private static void addAll(ObjectNode target, JsonNode fields) {
        for (Map.Entry<String, JsonNode> field : fields.properties()) {
            addAll(target.withObjectProperty(field.getKey()), field.getValue());
        }
    }
}
