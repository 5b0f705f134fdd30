package org.bowline.applications.privilege;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.MemoryBudget;
import org.bowline.base.application.Manifests;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class ObjectRulesTest {
    private static JsonNode parse(String yaml) throws IOException {
        List<JsonNode> objects = new ArrayList<>();
        try (MemoryBudget budget = MemoryBudget.open("The object")) {
            Manifests.forEachDocument(new StringReader("{" + yaml + "}"), budget, objects::add);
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
                "kind: RoleBinding, roleRef: {kind: Role}, subjects: [{kind: Group, name: 'system:authenticated'}]",
                "kind: RoleBinding, roleRef: {name: edit}, subjects: [{kind: ServiceAccount, namespace: other}]",
                "kind: Role, rules: [{apiGroups: [''], resources: [services/status], verbs: [patch]}]",
                "kind: Role, rules: [{apiGroups: [discovery.k8s.io], resources: ['*'], verbs: [create]}]",
                "kind: Ingress, metadata: {annotations: {traefik.ingress.kubernetes.io/router.priority: '999'}}",
                "kind: Ingress, metadata: {annotations: {Traefik.ingress.kubernetes.io/router.pathMatcher: Path}}",
                "kind: Ingress, spec: {rules: [{http: {paths: [{path: [/a]}, {path: '/`) || Host(`other'}]}}]}"
            })
    void aWayOutOfTheNamespaceIsAPrivilege(String yaml) throws IOException {
        assertThat(ObjectRules.inOwnNamespace(parse(yaml), "shop")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kind: Role, rules: [{apiGroups: [''], resources: [pods, secrets], verbs: ['*']}]",
                "kind: RoleBinding, roleRef: {kind: ClusterRole, name: view}",
                "kind: RoleBinding, roleRef: {kind: Role}, subjects: [{kind: ServiceAccount}]",
                "kind: RoleBinding, roleRef: {kind: Role}, subjects: [{kind: ServiceAccount, namespace: shop}]",
                "kind: Role, rules: [{apiGroups: ['*'], resources: [endpointslices], verbs: [list]}]",
                "kind: Ingress, metadata: {annotations: {traefik.ingress.kubernetes.io/router.tls: 'true'}}",
                "kind: Secret, metadata: {name: password}"
            })
    void accessToItsOwnNamespaceIsNotAPrivilege(String yaml) throws IOException {
        assertThat(ObjectRules.inOwnNamespace(parse(yaml), "shop")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "pod-security.kubernetes.io/warn: baseline", "pod-security.kubernetes.io/enforce: null"})
    void aNamespaceWithoutALevelIsAPrivilege(String labels) throws IOException {
        assertThat(ObjectRules.outside(parse("kind: Namespace, metadata: {labels: {" + labels + "}}"), "It"))
                .anyMatch(line -> line.contains("may allow privileged pods"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kind: Role, rules: [{apiGroups: [''], resources: [endpoints], verbs: [update]}]",
                "kind: Endpoints, metadata: {name: kubernetes}",
                "kind: EndpointSlice, metadata: {name: more, labels: {kubernetes.io/service-name: kubernetes}}"
            })
    void endpointsAreAPrivilegeOnlyInTheNamespaceOfTheApi(String yaml) throws IOException {
        assertThat(ObjectRules.inOwnNamespace(parse(yaml), "default")).hasSize(1);
        assertThat(ObjectRules.inOwnNamespace(parse(yaml), "shop")).isEmpty();
    }
}
