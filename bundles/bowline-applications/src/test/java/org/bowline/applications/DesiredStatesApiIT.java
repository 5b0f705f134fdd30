package org.bowline.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.plan.Approval;
import org.bowline.applications.api.Deployments;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that a desired state is reached with one change, and then no longer differs. */
@Timeout(300)
class DesiredStatesApiIT extends ModuleFixture {
    @RegisterExtension
    static final TestApiServer SERVER = serverWithControllers();

    private Deployments deployments;

    DesiredStatesApiIT() {
        super(SERVER);
    }

    @BeforeEach
    void createService() {
        deployments = new DesiredStates(applications, kubernetes, packages, operations, monitor, origins, data);
    }

    private Deployments.Desired desired(String version, String values) throws IOException {
        Digest item = packages.find(content.lastUpload(version)).item().digest();
        return new Deployments.Desired(shop.name(), shop.namespace(), item, values, List.of(), Optional.of(120));
    }

    /** Returns the secrets that Helm has afterwards. */
    private Map<String, String> reach(Deployments.Desired desired) throws IOException {
        assertThat(deployments.compare(desired).differs()).isTrue();
        deployments.start(desired, Approval.accepting("unsigned"), USER);
        assertThat(finish(steps)).isEmpty();

        Deployments.Comparison after = deployments.compare(desired);
        assertThat(after.installed()).contains(after.desired());
        assertThat(after.differs()).isFalse();
        return applications.installed(applications.state(shop)).values().secrets();
    }

    @Test
    void aGeneratedPasswordSurvivesChangesThatLeaveItEmpty() throws IOException {
        Map<String, String> generated = reach(desired("1.0.0", "{password: '', colour: red}"));
        assertThat(generated).containsOnlyKeys("/password");

        assertThat(reach(desired("1.0.0", "{password: null, colour: blue}"))).isEqualTo(generated);
        assertThat(reach(desired("2.0.0", "{password: ''}"))).isEqualTo(generated);
        assertThat(deployments.export(shop.name(), shop.namespace()).values()).isEqualTo("{}");
    }

    @Test
    void aSecretThatTheChartDoesNotDeclareIsGeneratedOnRequest() throws IOException {
        Digest item = desired("1.0.0", "{}").item();
        List<String> generate = List.of("/mail/token");

        Map<String, String> secrets =
                reach(new Deployments.Desired(shop.name(), shop.namespace(), item, "{}", generate, Optional.of(120)));

        assertThat(secrets.get("/mail/token")).hasSizeGreaterThan(15);
    }

    @Test
    void anExportSaysWhetherTheApplicationHasPrivileges() throws IOException {
        reach(desired("1.0.0", "{}"));
        assertThat(deployments.export(shop.name(), shop.namespace()).privileged())
                .isFalse();
        content.addPackage("3.0.0", """
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRoleBinding
                metadata: {name: root}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
                subjects: [{kind: User, name: eve}]
                """);

        deployments.start(desired("3.0.0", "{}"), Approval.accepting("unsigned,privileges"), USER);

        assertThat(finish(steps)).isEmpty();
        assertThat(deployments.export(shop.name(), shop.namespace()).privileged())
                .isTrue();
    }

    @Test
    void aChartThatCanNeverBeCheckedIsExportedAsPrivileged() throws IOException {
        content.addPackage("3.0.0", "{apiVersion: v1, kind: ConfigMap, metadata: {name: merged}, data: {<<: {a: b}}}");
        assertThat(deployments.plan(desired("3.0.0", "{}"), USER).consents())
                .anyMatch(consent -> consent.name().equals("privileges"));

        deployments.start(desired("3.0.0", "{}"), Approval.accepting("unsigned,privileges"), USER);

        assertThat(finish(steps)).isEmpty();
        assertThat(deployments.export(shop.name(), shop.namespace()).privileged())
                .isTrue();
    }

    @Test
    void valuesThatHelmStoresInAnotherFormDoNotDiffer() throws IOException {
        reach(desired(
                "1.0.0", "{password: a, ratio: 1.0, half: 0.5, big: 10000000000, none: null, empty: {}, list: []}"));
    }

    @Test
    void aChartThatIsNotInAPackageIsRefusedBecauseNoConsentCanNameItsImages() throws IOException {
        content.addForeignChart("3.0.0");
        Deployments.Desired bare = desired("3.0.0", "{}");

        List<ThrowingCallable> requests = List.of(
                () -> deployments.compare(bare),
                () -> deployments.planTrust(bare),
                () -> deployments.start(bare, Approval.accepting("unsigned"), USER));
        for (ThrowingCallable request : requests) {
            assertThatExceptionOfType(RefusedException.class)
                    .isThrownBy(request)
                    .matches(refused -> refused.reason().is(ApplicationRefusals.NOT_A_PACKAGE));
        }
    }
}
