package org.bowline.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Service;
import java.io.IOException;
import org.bowline.api.plan.Plan;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ReleaseName;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests what a plan learns from the API server. */
@Timeout(300)
class ClusterCheckApiIT extends ModuleFixture {
    @RegisterExtension
    static final TestApiServer SERVER = serverWithControllers();

    ClusterCheckApiIT() {
        super(SERVER);
    }

    @Test
    void anImmutableObjectThatIsNamedAfterTheRevisionCanChange() throws IOException {
        String template = """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: script-{{ .Release.Revision }}}
                immutable: true
                data: {text: {{ .Values.text }}}
                """;
        content.addPackage("1.0.0", template);
        content.addPackage("2.0.0", template);
        complete(install("text: first"));

        complete(upgrade("text: second"));

        assertThat(applied()).containsEntry("version", "2.0.0");
    }

    @Test
    void invalidObjectsAreRefusedWithoutSecretsAlthoughTheirNamespaceIsNew() throws IOException {
        shop = new ReleaseName("new", "shop");
        content.addPackage("1.0.0", """
                apiVersion: v1
                kind: Service
                metadata: {name: web, namespace: {{ quote .Release.Namespace }}}
                spec: {ports: [{port: 99999, name: {{ quote .Values.password }}}]}
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: misspelt}
                dta: {}
                """);

        Plan plan = install("password: Hunter_22").plan();

        assertThat(plan.missing()).hasSize(2).allMatch(one -> one.reason().is(ApplicationRefusals.REJECTED));
        assertThat(plan.missing().toString()).contains("99999", "dta").doesNotContain("Hunter_22", "kube-public");
        assertThat(api.namespaces().withName("new").get()).isNull();
    }

    @Test
    void anUpgradeThatWouldTakeOverAnotherObjectIsRefused() throws IOException {
        complete(install(""));
        content.addPackage("2.0.0", "{apiVersion: v1, kind: ConfigMap, metadata: {name: theirs}}");
        assertThat(upgrade("").plan().refused()).isEmpty();

        api.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace(shop.namespace())
                        .withName("theirs")
                        .endMetadata()
                        .build())
                .create();

        assertThat(refusal(ApplicationRefusals.REJECTED, () -> start(upgrade(""))))
                .contains("ConfigMap theirs");
    }

    @Test
    void aChangeOfAnImmutableFieldIsRefusedUnlessAHookMayPrepareIt() throws IOException {
        String template = "{apiVersion: v1, kind: ConfigMap, metadata: {name: fixed}, immutable: true, data: {a: %s}}";
        content.addPackage("1.0.0", "# first\n" + template.formatted("b"));
        content.addPackage("2.0.0", "# second\n" + template.formatted("c"));
        complete(install(""));

        assertThat(refusal(ApplicationRefusals.REJECTED, () -> start(upgrade(""))))
                .contains("fixed", "immutable");

        Plan withHook = upgrade("mode: migrating").plan();
        assertThat(withHook.refused()).isEmpty();
        assertThat(withHook.warnings()).anyMatch(text -> text.contains("immutable"));
    }

    @Test
    void aPlanNamesWhatTheClusterLacks() throws IOException {
        String balancer =
                "{apiVersion: v1, kind: Service, metadata: {name: %s}, spec: {type: LoadBalancer, ports: [{port: 80}]}}";
        api.resource(Fixtures.object(Service.class, balancer.formatted("first, namespace: default")))
                .create();
        SERVER.awaitState(state -> state.services().get("default", "first").isPresent());
        content.addPackage("1.0.0", """
                apiVersion: autoscaling/v2
                kind: HorizontalPodAutoscaler
                metadata: {name: scaler}
                spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: db}}
                ---
                apiVersion: networking.k8s.io/v1
                kind: Ingress
                metadata: {name: site}
                spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: elsewhere, namespace: default}
                ---
                """ + balancer.formatted("web"));

        Plan plan = install("").plan();

        assertThat(plan.missing()).singleElement().asString().contains("80/TCP", "default/first");
        assertThat(plan.warnings())
                .satisfiesExactlyInAnyOrder(
                        warning -> assertThat(warning).contains("scaler", "metrics"),
                        warning -> assertThat(warning).contains("site", "ingress controller"));
    }
}
