package org.bowline.applications.privilege;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.MemoryBudget;
import org.bowline.base.application.Manifests;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ObjectRulesTest {
    private static JsonNode parse(String yaml) throws IOException {
        List<JsonNode> objects = new ArrayList<>();
        try (MemoryBudget budget = MemoryBudget.open("The object")) {
            Manifests.forEachObject(new StringReader("{" + yaml + "}"), budget, objects::add);
        }
        return objects.get(0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kind: ClusterRole, rules: [{verbs: [get], resources: [%s]}]",
                "kind: ClusterRole, metadata: {labels: {rbac.authorization.k8s.io/aggregate-to-%s: 'true'}}",
                "kind: RoleBinding, roleRef: {name: %s}, subjects: [{name: eve}]",
                "kind: ClusterRoleBinding, subjects: [{name: default, namespace: %s}]",
                "kind: MutatingWebhookConfiguration, webhooks: [{rules: [{resources: [%s]}]}]",
                "kind: PersistentVolume, spec: {hostPath: {path: /%s}}",
                "kind: PersistentVolume, spec: {local: {path: /%s}}",
                "kind: CertificateSigningRequest, spec: {request: %s}",
                "kind: Namespace, metadata: {labels: {pod-security.kubernetes.io/enforce: %s}}",
                "kind: Pod, spec: {serviceAccountName: %s}"
            })
    void aChangeOfWhatAnObjectCanDoIsANewPrivilege(String yaml) throws IOException {
        assertThat(ObjectRules.outside(parse(yaml.formatted("wider")), "It"))
                .singleElement()
                .asString()
                .contains("wider");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kind: PriorityClass, metadata: {labels: {version: %s}}",
                "kind: ValidatingWebhookConfiguration, webhooks: [{clientConfig: {caBundle: %s}}]"
            })
    void generatedFieldsAreNotCompared(String yaml) throws IOException {
        assertThat(ObjectRules.outside(parse(yaml.formatted("random")), "It"))
                .singleElement()
                .asString()
                .doesNotContain("random");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kind: Role, rules: [{apiGroups: [''], resources: [namespaces], verbs: [patch]}]",
                "kind: Role, rules: [{apiGroups: ['*'], resources: [roles], verbs: ['*']}]",
                "kind: RoleBinding, roleRef: {kind: ClusterRole, name: cluster-admin}",
                "kind: Secret, metadata: {name: record, labels: {owner: helm}}",
                "kind: Service, spec: {externalIPs: [192.0.2.1]}"
            })
    void aWayOutOfTheNamespaceIsAPrivilege(String yaml) throws IOException {
        assertThat(ObjectRules.inOwnNamespace(parse(yaml))).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kind: Role, rules: [{apiGroups: [''], resources: [pods, secrets], verbs: ['*']}]",
                "kind: RoleBinding, roleRef: {kind: ClusterRole, name: view}",
                "kind: Secret, metadata: {name: password}"
            })
    void accessToItsOwnNamespaceIsNotAPrivilege(String yaml) throws IOException {
        assertThat(ObjectRules.inOwnNamespace(parse(yaml))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "pod-security.kubernetes.io/warn: baseline", "pod-security.kubernetes.io/enforce: null"})
    void aNamespaceWithoutALevelIsAPrivilege(String labels) throws IOException {
        assertThat(ObjectRules.outside(parse("kind: Namespace, metadata: {labels: {" + labels + "}}"), "It"))
                .anyMatch(line -> line.contains("may allow privileged pods"));
    }
}
