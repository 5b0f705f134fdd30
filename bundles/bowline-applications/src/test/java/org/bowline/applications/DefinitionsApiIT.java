package org.bowline.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.bowline.api.plan.Plan;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.testkit.TestTar;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** Tests what happens to a chart's CustomResourceDefinitions. */
@Timeout(300)
class DefinitionsApiIT extends ModuleFixture {
    @RegisterExtension
    static final TestApiServer SERVER = serverWithControllers();

    private static final String SIZE = "size: {type: integer}";
    private static final String SIZE_AND_COLOUR = SIZE + ", colour: {type: string}";
    private static final String STORED_AS_V2 =
            "    - {name: v2, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}\n";

    DefinitionsApiIT() {
        super(SERVER);
    }

    /** Each test has its own API group, because the server forgets a deleted definition only later. */
    private String apiGroup() {
        return shop.namespace() + ".example.com";
    }

    private String definition(String fields) {
        return """
                # Source: upstream/templates/definitions.yaml
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: queues.%1$s}
                spec:
                  group: %1$s
                  scope: Namespaced
                  names: {kind: Queue, plural: queues}
                  versions:
                    - name: v1
                      served: true
                      storage: true
                      schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {%2$s}}}}}
                """.formatted(apiGroup(), fields);
    }

    private String queue(String spec) {
        return "apiVersion: %s/v1\nkind: Queue\nmetadata: {name: orders}\nspec: {%s}".formatted(apiGroup(), spec);
    }

    private void addPackage(String version, String definition, String template) throws IOException {
        content.addPackage(
                version,
                new TestTar()
                        .file("shop/crds/queue.yaml", definition.getBytes(StandardCharsets.UTF_8))
                        .file("shop/templates/queue.yaml", template.getBytes(StandardCharsets.UTF_8)));
    }

    private @Nullable String liveDefinition() {
        return api.raw("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/queues." + apiGroup());
    }

    private List<String> definitionChanges(Plan plan) {
        return plan.changes().stream()
                .filter(change -> change.subject().equals("queues." + apiGroup()))
                .map(Plan.Change::what)
                .toList();
    }

    @Test
    void definitionsAreListedAndUpgradedAndOutliveTheApplication() throws IOException {
        addPackage("1.0.0", definition(SIZE), queue("size: 1"));
        addPackage("2.0.0", definition(SIZE_AND_COLOUR), queue("colour: red"));

        Applications.Proposal installation = install("");
        assertThat(definitionChanges(installation.plan())).containsExactly("created");
        assertThat(liveDefinition()).isNull();
        complete(installation);

        Applications.Proposal upgrade = upgrade("");
        assertThat(definitionChanges(upgrade.plan())).containsExactly("updated");
        complete(upgrade);
        assertThat(api.raw("/apis/" + apiGroup() + "/v1/queues")).contains("\"colour\":\"red\"");

        addPackage("3.0.0", definition(SIZE), queue("size: 1"));
        Plan removal =
                applications.upgrade(shop, request("3.0.0", "", 120), USER).plan();
        assertThat(removal.warnings()).anyMatch(text -> text.contains("keeps") && text.contains("v1.spec.colour"));
        assertThat(definitionChanges(removal)).isEmpty();

        // Helm would wait for the garbage collector, which discovers new kinds only every 30 s.
        api.genericKubernetesResources(apiGroup() + "/v1", "Queue")
                .inNamespace(shop.namespace())
                .delete();
        complete(uninstall());
        complete(install(""));
        assertThat(liveDefinition()).contains("colour");
    }

    @Test
    void aDefinitionThatAlsoAddsAFieldMayDropOnlyAnUnusedOne() throws IOException {
        addPackage("1.0.0", definition(SIZE_AND_COLOUR), queue("size: 1"));
        complete(install(""));

        addPackage("2.0.0", definition("colour: {type: string}, weight: {type: integer}"), "");
        assertThat(definitionChanges(upgrade("").plan())).isEmpty();

        addPackage("3.0.0", definition(SIZE + ", weight: {type: integer}"), queue("size: 1, weight: 2"));
        Applications.Proposal upgrade = applications.upgrade(shop, request("3.0.0", "", 120), USER);
        assertThat(definitionChanges(upgrade.plan())).containsExactly("updated, without v1.spec.colour");
        complete(upgrade);

        assertThat(api.raw("/apis/" + apiGroup() + "/v1/queues")).contains("\"size\":1", "\"weight\":2");
    }

    @Test
    void aNewStorageVersionDoesNotPreventChangesToTheEarlierChart() throws IOException {
        String twice = definition(SIZE) + "---\n" + definition(SIZE);
        addPackage("1.0.0", twice, queue("size: 1"));
        complete(install(""));
        addPackage(
                "2.0.0", definition(SIZE).replace("storage: true", "storage: false") + STORED_AS_V2, queue("size: 1"));
        start(upgrade("mode: rejected"));
        assertThat(finish(steps)).contains("Rolled back to 1.0.0");

        complete(applications.upgrade(shop, request("1.0.0", "text: changed", 120), USER));

        assertThat(liveDefinition()).contains("\"name\":\"v2\"");

        String unserved =
                definition(SIZE).replace("storage: true", "storage: false").replace("served: true", "served: false");
        addPackage("3.0.0", unserved + STORED_AS_V2, "");
        Plan withoutInstalledVersion =
                applications.upgrade(shop, request("3.0.0", "", 120), USER).plan();
        assertThat(definitionChanges(withoutInstalledVersion)).isEmpty();
        assertThat(withoutInstalledVersion.warnings()).anyMatch(text -> text.contains("lacks v1"));
    }

    @Test
    void aDefinitionThatAFailedUpgradeHasAddedIsKept() throws IOException {
        complete(install(""));
        content.addPackage("2.0.0", definition(SIZE));

        start(upgrade("mode: rejected"));

        assertThat(finish(steps)).contains("Rolled back to 1.0.0");
        assertThat(liveDefinition()).isNotNull().doesNotContain("deletionTimestamp");
    }

    @Test
    void aDefinitionThatLeavesTheTemplatesIsKept() throws IOException {
        content.addPackage("1.0.0", definition(SIZE));
        complete(install(""));

        complete(upgrade(""));

        assertThat(liveDefinition()).isNotNull().doesNotContain("deletionTimestamp");
    }

    @Test
    void aRollbackNamesTheFieldsThatItsDefinitionsLack() throws IOException {
        content.addPackage("1.0.0", definition(SIZE));
        content.addPackage("2.0.0", definition(SIZE_AND_COLOUR));
        complete(install(""));
        complete(upgrade(""));

        assertThat(rollback(false).plan().warnings()).anyMatch(text -> text.contains("v1.spec.colour"));
    }

    @ParameterizedTest
    @CsvSource({"pre-rollback, false, false", "pre-rollback, true, true", "post-rollback, false, true"})
    void aRollbackThatDropsAStoredVersionIsRefusedUnlessAHookMayPrepareIt(
            String event, boolean withData, boolean refused) throws IOException {
        String hook = """
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: prepare, annotations: {helm.sh/hook: {{ .Values.event | default "test" }} }}
                spec: {containers: [{name: prepare, image: {{ quote .Values.image }}}]}
                """;
        data.bindVolumes(snapshots);
        content.addPackage("1.0.0", definition(SIZE) + hook);
        complete(install("event: " + event));
        content.addPackage("3.0.0", definition(SIZE).replace("storage: true", "storage: false") + STORED_AS_V2);
        complete(applications.upgrade(shop, request("3.0.0", "", 120), USER));

        Plan plan = rollback(withData).plan();

        assertThat(refused ? plan.missing() : plan.warnings()).asString().contains("storedVersions");
        assertThat(plan.refused().isPresent()).isEqualTo(refused);
    }

    @Test
    void aNewDefinitionThatIsAlsoATemplateIsLeftToHelm() throws IOException {
        complete(install(""));
        addPackage("2.0.0", definition(SIZE), definition(SIZE));

        complete(upgrade(""));

        assertThat(liveDefinition()).contains("meta.helm.sh/release-name");
    }

    @Test
    void aDefinitionMovesToTheTemplatesOnlyOnceItBelongsToTheRelease() throws IOException {
        addPackage("1.0.0", definition(SIZE), "");
        content.addPackage("2.0.0", definition(SIZE_AND_COLOUR));
        complete(install(""));
        assertThat(refusal(ApplicationRefusals.DEFINITION_REJECTED, () -> start(upgrade(""))))
                .contains("meta.helm.sh/release-namespace=" + shop.namespace());

        api.apiextensions()
                .v1()
                .customResourceDefinitions()
                .withName("queues." + apiGroup())
                .accept(live -> {
                    live.getMetadata().setLabels(Map.of("app.kubernetes.io/managed-by", "Helm"));
                    live.getMetadata()
                            .setAnnotations(Map.of(
                                    "meta.helm.sh/release-name",
                                    shop.name(),
                                    "meta.helm.sh/release-namespace",
                                    shop.namespace()));
                });
        Applications.Proposal upgrade = upgrade("");
        assertThat(upgrade.plan().changes())
                .noneMatch(change -> change.subject().equals("CustomResourceDefinition"));
        complete(upgrade);

        assertThat(liveDefinition()).contains("colour");
    }

    @Test
    void anInstallationThatCouldDeleteExistingObjectsWithTheirDefinitionIsRefused() throws IOException {
        content.addPackage("1.0.0", definition(SIZE));
        complete(install(""));
        complete(upgrade(""));
        complete(uninstall());
        assertThat(install("").plan().refused()).isEmpty();

        api.raw(
                "/apis/" + apiGroup() + "/v1/namespaces/default/queues",
                "POST",
                Map.of("apiVersion", apiGroup() + "/v1", "kind", "Queue", "metadata", Map.of("name", "orders")));

        assertThat(refusal(ApplicationRefusals.DEFINITION_REJECTED, () -> start(install(""))))
                .contains("has objects");
    }

    @Test
    void anInvalidCopyOfAHookIsNotApplied() throws IOException {
        String hook = "metadata: {annotations: {helm.sh/hook: pre-install}, ";
        addPackage("1.0.0", definition("size: {type: whole}"), definition(SIZE).replace("metadata: {", hook));

        complete(install(""));

        assertThat(liveDefinition()).contains("integer");
    }

    @Test
    void aKeptDefinitionSurvivesItsMoveFromTheTemplatesToItsDirectory() throws IOException {
        String kept = "metadata: {annotations: {helm.sh/resource-policy: keep}, ";
        content.addPackage("1.0.0", definition(SIZE).replace("metadata: {", kept));
        addPackage("2.0.0", definition(SIZE_AND_COLOUR), "");
        complete(install(""));

        complete(upgrade(""));

        assertThat(liveDefinition()).contains("colour").doesNotContain("deletionTimestamp");
    }

    @Test
    void aDefinitionIsUpgradedAlthoughItIsAlsoAnInstallationHook() throws IOException {
        String hook = "metadata: {annotations: {helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-failed}, ";
        String asHook = definition(SIZE).replace("metadata: {", hook);
        addPackage("1.0.0", definition(SIZE), asHook + "---\n" + queue("size: 1"));
        addPackage("2.0.0", definition(SIZE_AND_COLOUR), asHook);
        complete(install(""));

        complete(upgrade(""));

        assertThat(liveDefinition()).contains("colour");
    }

    @Test
    void theDefinitionOfAnotherReleaseIsNotChanged() throws IOException {
        ObjectNode owned = Fixtures.object(ObjectNode.class, definition(SIZE));
        owned.withObject("/metadata/annotations")
                .put("meta.helm.sh/release-name", shop.name())
                .put("meta.helm.sh/release-namespace", "operator");
        api.raw("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", "POST", owned.toString());
        addPackage("1.0.0", definition(SIZE_AND_COLOUR), "");

        Plan plan = install("").plan();

        assertThat(definitionChanges(plan)).isEmpty();
        assertThat(plan.warnings()).anyMatch(text -> text.contains("the release shop in operator"));

        complete(install(""));
        content.addPackage("2.0.0", definition(SIZE));
        assertThat(refusal(ApplicationRefusals.DEFINITION_REJECTED, () -> start(upgrade(""))))
                .contains("operator")
                .doesNotContain("meta.helm.sh");
    }

    @Test
    void aCustomResourceIsRefusedUnlessItsDefinitionIsInstalledFirst() throws IOException {
        content.addPackage("1.0.0", definition(SIZE) + "---\n" + queue("size: 1"));

        assertThat(refusal(ApplicationRefusals.UNSUPPORTED, () -> start(install(""))))
                .contains("Queue orders");
    }

    @Test
    void anInvalidDefinitionIsRefusedUnlessTheClusterCanKeepItsOwn() throws IOException {
        String invalid = definition("size: {type: whole}");
        addPackage("1.0.0", invalid, "");
        assertThat(refusal(ApplicationRefusals.DEFINITION_REJECTED, () -> start(install(""))))
                .contains("whole");

        content.addPackage("1.1.0", definition(SIZE));
        complete(applications.install(request("1.1.0", "", 120), USER));
        content.addPackage("2.0.0", invalid);
        assertThat(refusal(ApplicationRefusals.DEFINITION_REJECTED, () -> start(upgrade(""))))
                .contains("whole");

        addPackage("3.0.0", invalid, "");
        Plan kept = applications.upgrade(shop, request("3.0.0", "", 120), USER).plan();
        assertThat(kept.refused()).isEmpty();
        assertThat(kept.warnings()).anyMatch(text -> text.contains("keeps") && text.contains("whole"));

        addPackage("4.0.0", invalid, definition(SIZE_AND_COLOUR));
        complete(applications.upgrade(shop, request("4.0.0", "", 120), USER));
        assertThat(liveDefinition()).contains("colour");
    }

    @Test
    void anObjectIsCheckedAgainstTheDefinitionThatTheClusterKeeps() throws IOException {
        addPackage("1.0.0", definition(SIZE), queue("size: 1"));
        addPackage("2.0.0", definition("colour: {type: string}"), queue("colour: red"));
        complete(install(""));

        assertThat(refusal(ApplicationRefusals.REJECTED, () -> start(upgrade(""))))
                .contains("Queue orders", "colour");

        Plan withHook = upgrade("mode: migrating").plan();
        assertThat(withHook.refused()).isEmpty();
        assertThat(withHook.warnings()).anyMatch(text -> text.contains("Queue orders"));

        String hook = queue("colour: red").replace("{name:", "{annotations: {helm.sh/hook: pre-upgrade}, name:");
        addPackage("3.0.0", definition("colour: {type: string}"), hook);
        Plan asHook =
                applications.upgrade(shop, request("3.0.0", "", 120), USER).plan();
        assertThat(asHook.refused()).isEmpty();
        assertThat(asHook.warnings()).anyMatch(text -> text.contains("Queue orders"));
    }
}
