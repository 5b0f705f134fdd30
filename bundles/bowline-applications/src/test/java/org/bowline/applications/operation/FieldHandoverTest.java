package org.bowline.applications.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.applications.Fixtures.object;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class FieldHandoverTest {
    private static final String HELM = "{manager: helm, operation: Apply, fieldsV1: {'f:spec': {%s}}}";
    private static final String OWN =
            "{manager: bowline-switch, operation: Update, fieldsV1: {'f:spec': {'f:replicas': {}, 'f:policy': {}}}}";
    private static final String OTHER = "{manager: kubectl, operation: Update, fieldsV1: {'f:spec': {'f:paused': {}}}}";
    private static final String STOPPED = "bowline.io/stopped: '2'";

    private static Optional<JsonNode> handOver(String annotations, String... entries) {
        String yaml = "metadata: {annotations: {%s}, managedFields: [%s]}";
        return FieldHandover.toHelm(object(JsonNode.class, yaml.formatted(annotations, String.join(", ", entries))))
                .map(patch -> patch.at("/metadata/managedFields"));
    }

    private static JsonNode entries(String... entries) {
        return object(JsonNode.class, "entries: [" + String.join(", ", entries) + "]")
                .path("entries");
    }

    @Test
    void helmGetsAllFieldsOfAStopAndOtherManagersKeepTheirs() {
        assertThat(handOver(STOPPED, HELM.formatted("'f:selector': {}"), OWN, OTHER))
                .contains(entries(OTHER, HELM.formatted("'f:selector': {}, 'f:replicas': {}, 'f:policy': {}")));
    }

    @Test
    void helmDoesNotGetTheReplicasOfAStart() {
        assertThat(handOver("", HELM.formatted("'f:selector': {}"), OWN))
                .contains(entries(HELM.formatted("'f:selector': {}, 'f:policy': {}")));
    }

    @Test
    void helmGetsAnEntryIfItHasNone() {
        assertThat(handOver(STOPPED, OWN)).contains(entries(HELM.formatted("'f:replicas': {}, 'f:policy': {}")));
    }

    @Test
    void repeatingItChangesNothing() {
        assertThat(handOver(STOPPED, HELM.formatted("'f:replicas': {}"), OTHER)).isEmpty();
    }
}
