package org.bowline.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bowline.cluster.TestAgent.ADMIN;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.content.Digest;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.base.archive.TarHeader;
import org.bowline.base.trust.CodeKind;
import org.bowline.base.trust.TrustRule;
import org.bowline.testkit.PlanLines;
import org.bowline.testkit.TestPublisher;
import org.bowline.testkit.TestTar;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the trust rule for what a cluster runs. Host {@code a} trusts acme for Kubernetes bundles. */
class ProviderTrustTest extends FiveHosts {
    private static final Actor OPERATOR = new Actor("olga", "rest");

    private final TestPublisher acme = new TestPublisher("acme");
    private Path key;

    @BeforeEach
    void trustAcme() throws IOException {
        key = acme.install(a.host.etc(), CodeKind.KUBERNETES);
    }

    private static byte[] bundle(int version) throws IOException {
        return new TestTar().file("kubernetes.json", new byte[version]).end();
    }

    private byte[] signed(int version) throws IOException {
        return acme.sign(bundle(version), CodeKind.KUBERNETES);
    }

    private Digest upload(byte[] bytes, Actor uploader) throws IOException {
        Digest digest = fleet.catalog.store.put(bytes);
        fleet.catalog.add(digest, bytes, uploader, a);
        return digest;
    }

    private ClusterChange create(Digest content) {
        return new ClusterChange.Create("edge", FakeDriver.NAME, Optional.of(content), fleet.roles("a", "b"), Map.of());
    }

    private void run(Digest content) throws IOException {
        a.clusters().change(create(content), ADMIN);
        fleet.awaitRunning("a", "b");
    }

    private Plan plan(ClusterChange change) throws IOException {
        return a.clusters().plan(change, ADMIN);
    }

    private List<String> consents(ClusterChange change) throws IOException {
        return plan(change).consents().stream().map(Plan.Consent::name).toList();
    }

    private void assertRefused(RefusalType type, ClusterChange change, Approval approval) {
        assertThatThrownBy(() -> a.clusters().change(change, approval, ADMIN, view -> {}))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(type));
    }

    @Test
    void onlyCreatingAClusterFromYourOwnUploadNeedsNoSeparateConsent() throws IOException {
        assertRefused(Approval.CONSENT_REQUIRED, create(upload(bundle(1), OPERATOR)), Approval.ANY);
        Digest own = upload(bundle(2), ADMIN);
        assertThat(plan(create(own)).warnings()).anyMatch(line -> line.contains("not signed"));

        run(own);

        assertRefused(
                Approval.CONSENT_REQUIRED, new ClusterChange.Upgrade(upload(bundle(3), ADMIN), false), Approval.ANY);
    }

    @Test
    void anOperatorsBundleReplacesASignedOneOnlyWithBothConsents() throws IOException {
        run(upload(signed(1), OPERATOR));
        assertThat(consents(new ClusterChange.Upgrade(upload(signed(2), OPERATOR), false)))
                .isEmpty();
        ClusterChange upgrade = new ClusterChange.Upgrade(upload(bundle(2), OPERATOR), false);

        assertThat(PlanLines.of(plan(upgrade), "")).contains("Signature: Not signed", "Uploaded by: olga");
        assertThat(consents(upgrade)).containsExactly(TrustRule.UNSIGNED, TrustRule.SIGNER_CHANGE);
        assertRefused(Approval.CONSENT_REQUIRED, upgrade, Approval.accepting(TrustRule.UNSIGNED));
        a.clusters().change(upgrade, Approval.of(plan(upgrade)), ADMIN, view -> {});
    }

    @Test
    void aKeyIsTrustedOnlyForItsKind() throws IOException {
        byte[] provider = new TestTar().file("provider.yaml", new byte[1]).end();
        ClusterChange create = create(upload(acme.sign(provider, CodeKind.PROVIDER), ADMIN));
        assertThat(plan(create).consents())
                .singleElement()
                .asString()
                .contains("acme", "etc/publishers/providers/NAME.pem");

        acme.install(a.host.etc(), CodeKind.PROVIDER);

        assertThat(consents(create)).isEmpty();
    }

    @Test
    void aBadSignatureIsRefusedDespiteConsent() throws IOException {
        byte[] changed = signed(1);
        changed[TarHeader.BLOCK] = 1;
        byte[] appended = Arrays.copyOf(signed(1), changed.length + 1);
        appended[changed.length] = 1;
        byte[] otherKind = acme.sign(bundle(1), CodeKind.PROVIDER);

        for (byte[] bytes : List.of(changed, appended, otherKind)) {
            assertRefused(
                    TrustRule.SIGNATURE_INVALID, create(upload(bytes, ADMIN)), Approval.accepting(TrustRule.UNSIGNED));
        }
    }

    @Test
    void aSiteCanForbidUnsignedCodeAndStillManageItsCluster() throws IOException {
        run(upload(bundle(1), ADMIN));
        fleet.settings.put(TrustRule.SETTING, Map.of("requireSignature", List.of("true")));

        assertRefused(
                TrustRule.SIGNATURE_REQUIRED,
                new ClusterChange.Upgrade(upload(bundle(2), ADMIN), false),
                Approval.accepting(TrustRule.UNSIGNED));
        assertThat(plan(new ClusterChange.Restart(b.id())).refused()).isEmpty();
        Plan addition = plan(new ClusterChange.Add(fleet.roles("", "c")));
        assertThat(PlanLines.of(addition, a.view().cluster().orElseThrow().provider()))
                .contains("Signature: Not signed", "Uploaded by: " + ADMIN.name());
        assertThat(addition.consents()).isEmpty();
        assertThat(addition.refused()).isEmpty();
        a.clusters().change(new ClusterChange.Upgrade(upload(signed(2), OPERATOR), false), ADMIN);
    }

    @Test
    void aNodeCanBeReplacedWhileSignaturesCannotBeChecked() throws IOException {
        run(upload(signed(1), OPERATOR));
        ClusterChange replace = new ClusterChange.Replace(b.id(), c.id());
        assertThat(PlanLines.of(plan(replace), a.view().cluster().orElseThrow().provider()))
                .contains("Signature: Signed by acme");

        a.trust.unbindSettings(fleet.settings);

        assertThat(plan(replace).warnings()).anyMatch(line -> line.contains("cannot be checked"));
        assertThat(plan(replace).refused()).isEmpty();
    }

    @Test
    void aSignatureDoesNotCoverAnImageFromAnotherUpload() throws IOException {
        Digest digest = fleet.catalog.store.put(signed(1));
        fleet.catalog.add(digest, signed(1), ADMIN, a, List.of());

        assertThat(plan(create(digest)).consents()).singleElement().asString().contains("does not cover app");
    }

    @Test
    void aConfirmationEndsWhenTheContentOrTheKeyChanges() throws IOException {
        ClusterChange create = create(upload(signed(1), OPERATOR));
        Approval confirmed = Approval.of(plan(create));

        assertRefused(Refusal.PLAN_CHANGED, create(upload(signed(2), OPERATOR)), confirmed);
        Files.delete(key);
        assertRefused(Refusal.PLAN_CHANGED, create, confirmed);
    }

    @Test
    void theSettingCanExcludeAnInstalledKey() throws IOException {
        fleet.settings.put(TrustRule.SETTING, Map.of("keys", List.of("0".repeat(12))));

        assertThat(plan(create(upload(signed(1), ADMIN))).consents())
                .singleElement()
                .asString()
                .contains("acme", "Trusted publishers");
    }

    @Test
    void aSignerThatCannotBeVerifiedDoesNotCountAsTheSame() throws IOException {
        run(upload(signed(1), OPERATOR));
        ClusterChange upgrade = new ClusterChange.Upgrade(upload(signed(2), OPERATOR), false);
        Files.delete(key);

        assertThat(consents(upgrade)).containsExactly(TrustRule.UNSIGNED, TrustRule.SIGNER_CHANGE);
        assertThat(plan(upgrade).toString()).contains("Claims to be signed by").doesNotContain("Signed by");

        acme.install(a.host.etc(), CodeKind.PROVIDER);
        assertThat(consents(upgrade)).containsExactly(TrustRule.UNSIGNED);
    }
}
