package org.bowline.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.privilege.NamespaceLevel;
import org.bowline.applications.privilege.PrivilegeScan;
import org.bowline.kubernetes.client.api.PodSecurity;
import org.bowline.testkit.TestTar;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the consent to privileges, and the Pod Security level. The pods are in CronJobs, for which Helm does not wait.
 */
@Timeout(100)
class PrivilegesApiIT extends ModuleFixture {
    @RegisterExtension
    static final TestApiServer SERVER = serverWithControllers();

    private static final String PODS = """
            {{- if .Values.path }}
            apiVersion: batch/v1
            kind: CronJob
            metadata: {name: agent-{{ randAlpha 5 | lower }}}
            spec:
              schedule: "@daily"
              jobTemplate:
                spec:
                  template:
                    spec:
                      restartPolicy: Never
                      hostPID: true
                      priorityClassName: system-node-critical
                      volumes: [{name: host, hostPath: {path: {{ .Values.path }}}}]
                      containers:
                        - name: agent
                          image: %s
                          securityContext: {privileged: true, capabilities: {add: [CHOWN, NET_ADMIN]}}
                          volumeMounts: [{name: host, mountPath: /host}]
            {{- end }}
            """.formatted(TestContent.IMAGE);
    private static final String BINDING = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: root, annotations: {%s}}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
            subjects: [{kind: User, name: eve}]
            """;
    private static final String HOOK = """
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: %s, annotations: {helm.sh/hook: "%s"}}
            spec: {containers: [{name: main, image: "%s"}]}
            """;
    private static final String NAMESPACE = """
            apiVersion: v1
            kind: Namespace
            metadata: {name: {{ .Release.Namespace }}, labels: {%s}}
            """;
    private static final String BROKEN_WEBHOOK = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: {name: broken}
            webhooks:
              - name: broken.example.com
                admissionReviewVersions: [v1]
                sideEffects: None
                clientConfig: {url: "https://127.0.0.1:1"}
                rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [podtemplates]}]
            """;
    private static final String AFTER_PLAN =
            "{{ if lookup \"v1\" \"Namespace\" \"\" .Release.Namespace }}\n%s{{ end }}";
    private static final String GRANT =
            "The ClusterRoleBinding root grants the ClusterRole cluster-admin to the User eve";

    PrivilegesApiIT() {
        super(SERVER);
    }

    private static List<String> privileges(Applications.Proposal proposal) throws IOException {
        return proposal.plan().consents().stream()
                .filter(consent -> consent.name().equals("privileges"))
                .map(Plan.Consent::what)
                .toList();
    }

    private String level() {
        return PodSecurity.level(api.namespaces().withName(shop.namespace()).require())
                .orElse("none");
    }

    @Test
    void onlyNewPrivilegesNeedConsentAndTheLevelFollowsTheRevision() throws IOException {
        shop = new ReleaseName("new", "shop");
        content.addPackage("1.0.0", PODS + "---\n" + BINDING.formatted("helm.sh/hook: pre-delete"));
        content.addPackage("2.0.0", PODS);

        String risks =
                refusal(Approval.CONSENT_REQUIRED, () -> install("path: /srv").start(Approval.accepting("unsigned")));
        assertThat(risks)
                .contains(
                        "privileged=true",
                        "hostPID=true",
                        "NET_ADMIN",
                        "system-node-critical",
                        "hostPath \"/srv\"",
                        GRANT)
                .doesNotContain("CHOWN");
        complete(install("path: /srv"));
        assertThat(level()).isEqualTo("privileged");

        assertThat(privileges(upgrade("path: /"))).containsExactly("Pods mount the hostPath \"/\"");
        assertThat(uninstall().plan().warnings()).anyMatch(line -> line.contains("level baseline"));
        assertThat(upgrade("path: ''").plan().warnings()).anyMatch(line -> line.contains("level baseline"));
        complete(upgrade("path: ''"));
        assertThat(level()).isEqualTo("baseline");

        assertThat(privileges(rollback(false))).hasSize(5).contains(GRANT);
        complete(rollback(false));
        assertThat(level()).isEqualTo("privileged");
    }

    @Test
    void aChartThatRendersMoreThanInThePlanIsNotApplied() throws IOException {

        for (String annotation : List.of("", "helm.sh/hook: pre-install")) {
            shop = new ReleaseName("sly-" + annotation.length(), "shop");
            content.addPackage("1.0.0", PODS + "---\n" + AFTER_PLAN.formatted(BINDING.formatted(annotation)));
            start(install("path: /srv"));

            assertThat(finish(steps)).contains("not in the plan", GRANT);
            assertThat(api.rbac().clusterRoleBindings().withName("root").get()).isNull();
            assertThat(level()).isEqualTo("baseline");
        }
    }

    @Test
    void anOrdinaryChartGetsBaselineWithoutConsent() throws IOException {
        String test = BINDING.formatted("helm.sh/hook: test");
        String hooks = test
                + HOOK.formatted("a", "test", "unpacked")
                + HOOK.formatted("b", "test,pre-upgrade", TestContent.IMAGE);
        content.addPackage(
                "1.0.0",
                new TestTar()
                        .file("shop/templates/hooks.yaml", hooks.getBytes(StandardCharsets.UTF_8))
                        .file("shop/crds/test.yaml", test.getBytes(StandardCharsets.UTF_8)));
        assertThat(privileges(install(""))).isEmpty();

        complete(install(""));

        assertThat(level()).isEqualTo("baseline");
        assertThat(api.rbac().clusterRoleBindings().withName("root").get()).isNull();
    }

    @Test
    void aChartCanDeclareItsOwnNamespaceButNotRemoveItsLevel() throws IOException {
        shop = new ReleaseName("declared", "shop");
        content.addPackage("1.0.0", NAMESPACE.formatted(PodSecurity.ENFORCE + ": privileged"));
        content.addPackage("2.0.0", NAMESPACE.formatted(""));
        complete(install(""));

        complete(upgrade(""));

        assertThat(level()).isEqualTo("baseline");
    }

    @Test
    void aSharedNamespaceStaysPrivilegedUntilNoApplicationNeedsIt() throws IOException {
        NamespaceLevel first = new NamespaceLevel(api, new ReleaseName(shop.namespace(), "first"));
        NamespaceLevel second = new NamespaceLevel(api, new ReleaseName(shop.namespace(), "second"));
        first.apply(NamespaceLevel.Change.RAISE, false, List.of());
        second.apply(NamespaceLevel.Change.RAISE, false, List.of());
        assertThat(privileges(install(""))).singleElement().asString().contains("not held to the level baseline");

        new NamespaceLevel(api, shop).apply(NamespaceLevel.Change.CONFINE, false, List.of());
        assertThat(first.wouldLower()).isFalse();
        first.lower();
        assertThat(level()).isEqualTo("privileged");
        second.lower();
        assertThat(level()).isEqualTo("baseline");
    }

    @Test
    void anAdministratorsLevelIsKept() throws IOException {
        content.addPackage("1.0.0", PODS);
        new PodSecurity(api).enforce(shop.namespace(), "restricted");
        refusal(ApplicationRefusals.UNSUPPORTED, () -> start(install("path: /srv")));

        new PodSecurity(api).enforce(shop.namespace(), PodSecurity.PRIVILEGED);
        NamespaceLevel level = new NamespaceLevel(api, shop);
        level.apply(NamespaceLevel.Change.RAISE, false, List.of());
        assertThat(level.isRaised()).isFalse();
    }

    @Test
    void objectsCannotHideInListsOrInUnusualYaml() throws IOException {
        String item = BINDING.formatted("helm.sh/hook: test").indent(2);
        storeRevision(
                1,
                "deployed",
                "apiVersion: v1\nkind: List\nitems:\n-\n" + item,
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: list}, items: [{kind: Node}]}",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: merged}, <<: {kind: Node}}",
                "{apiVersion: v1, kind: !!binary Tm9kZQ==, metadata: {name: binary}}",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: foreign, namespace: kube-system}}",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: plain}, data: {script: '! cat <<END'}}");

        assertThat(PrivilegeScan.of(releases.of(shop).get(0), releases, api))
                .extracting(privilege -> privilege.object().name())
                .containsExactly("root", "list", "merged", "binary", "foreign");
    }

    @Test
    void anUpgradeCannotAdoptTheNamespace() throws IOException {
        shop = new ReleaseName("undeclared", "shop");
        content.addPackage("2.0.0", NAMESPACE.formatted(""));
        complete(install(""));

        assertThat(refusal(ApplicationRefusals.REJECTED, () -> start(upgrade(""))))
                .contains("Namespace undeclared")
                .doesNotContain("Delete it");
    }

    @Test
    void aCrdsDirectoryHidesNeitherPrivilegesNorImages() throws IOException {
        addPackageWithCrds(BINDING.formatted("helm.sh/hook: 'test,pre-delete'"));
        assertThat(privileges(install(""))).containsExactly(GRANT);

        addPackageWithCrds(
                "{apiVersion: v1, kind: Pod, metadata: {name: sly}, spec: {containers: [{name: a, image: b}]}}");
        assertThat(refusal(ApplicationRefusals.UNSUPPORTED, () -> start(install(""))))
                .contains("Pod sly", "crds");
    }

    private void addPackageWithCrds(String yaml) throws IOException {
        content.addPackage("1.0.0", new TestTar().file("shop/crds/more.yaml", yaml.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void consentToUnusualYamlDoesNotCarryOver() throws IOException {
        String yaml =
                "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: odd}\ndata: {<<: {a: b}, c: !!binary Tm9kZQ==}";
        storeRevision(1, "deployed", yaml);
        content.addPackage("2.0.0", yaml);

        assertThat(privileges(upgrade(""))).singleElement().asString().contains("may have any privilege");
    }

    @Test
    void aBrokenWebhookDoesNotBlockTheRollbackThatRemovesIt() throws IOException {
        content.addPackage("2.0.0", BROKEN_WEBHOOK);
        complete(install(""));
        complete(upgrade(""));
        eventually(() -> assertThat(privileges(rollback(false)))
                .containsExactly("Kubernetes cannot check the pods of the StatefulSet db"));

        complete(rollback(false));

        eventually(() -> assertThat(PrivilegeScan.of(releases.of(shop).get(0), releases, api))
                .isEmpty());
    }

    @Test
    void aCheckThatHasFailedDoesNotMakeAnApplicationPrivileged() throws IOException {
        complete(install(""));
        api.resource(BROKEN_WEBHOOK).create();
        try {
            eventually(() -> assertThat(PrivilegeScan.of(releases.of(shop).get(0), releases, api))
                    .isNotEmpty());

            assertThat(applications.isPrivileged(applications.state(shop))).isFalse();
        } finally {
            api.resource(BROKEN_WEBHOOK).delete();
        }
        eventually(() -> assertThat(PrivilegeScan.of(releases.of(shop).get(0), releases, api))
                .isEmpty());
    }

    @Test
    void aNamespaceWithAnEditorIsNotRaised() throws IOException {
        content.addPackage("1.0.0", PODS);
        editorKubeconfigs.add("id-edit");

        assertThat(refusal(ApplicationRefusals.UNSUPPORTED, () -> start(install("path: /srv"))))
                .contains("id-edit");

        editorKubeconfigs.clear();
        start(install("path: /srv"));
        editorKubeconfigs.add("issued-after-the-plan");

        assertThat(finish(steps)).contains("issued-after-the-plan");
        assertThat(api.namespaces()
                        .withName(shop.namespace())
                        .require()
                        .getMetadata()
                        .getLabels())
                .doesNotContainValue("privileged");
    }

    @Test
    void anImageCannotHideFromThePlan() throws IOException {
        shop = new ReleaseName("hiding", "shop");
        String hook = HOOK.formatted("sly", "test,post-install", "hidden:1");
        content.addPackage("1.0.0", hook);
        assertThat(refusal(ApplicationRefusals.IMAGES_MISSING, () -> start(install(""))))
                .contains("hidden:1");

        content.addPackage("1.0.0", AFTER_PLAN.formatted(hook));
        start(install(""));
        assertThat(finish(steps)).contains("not in the plan", "hidden:1");
    }
}
