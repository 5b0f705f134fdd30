package org.bowline.pairing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.DeploymentMode;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.LinkView.Operation;
import org.bowline.api.plan.Approval;
import org.bowline.pairing.token.PairingToken;
import org.bowline.pairing.token.TokenCodec;
import org.bowline.testkit.TestHost;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every refusal has a specific cause and leaves both hosts unchanged. */
class RefusalTest extends TwoHosts {
    static Stream<Arguments> unfit() {
        HostFacts fit = TestHost.linkableFacts("b");
        return Stream.of(
                Arguments.of(
                        Refusal.DEPLOYMENT_MODE_DIFFERS, facts(fit, "0.1.0", DeploymentMode.APPLIANCE, "debian", "12")),
                Arguments.of(Refusal.OS_DIFFERS, facts(fit, "0.1.0", DeploymentMode.AGENT, "rhel", "12")),
                Arguments.of(Refusal.OS_DIFFERS, facts(fit, "0.1.0", DeploymentMode.AGENT, "debian", "13")),
                Arguments.of(Refusal.VERSION_INCOMPATIBLE, facts(fit, "1.0.0", DeploymentMode.AGENT, "debian", "12")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("unfit")
    void incompatibleHostsAreRefusedOnBothSides(Refusal expected, HostFacts facts) throws IOException {
        String token = a.lead();
        b.describe(at(b.host.facts(), facts));
        String before = a.state() + b.state();

        Operation operation = b.link(token);

        assertFailed(operation, expected);
        awaitRefused(expected);
        assertThat(a.state() + b.state()).isEqualTo(before);
        assertThat(a.token()).as("the token was not used up").isEqualTo(token);
        assertThat(b.pairing().preview(token).passed()).isFalse();
    }

    @Test
    void appliancesMayRunDifferentOperatingSystems() throws IOException {
        a.describe(facts(a.host.facts(), "0.1.0", DeploymentMode.APPLIANCE, "debian", "12"));
        b.describe(facts(b.host.facts(), "0.1.0", DeploymentMode.APPLIANCE, "ubuntu", "24.04"));

        assertThat(b.link(a.lead()).status()).isEqualTo(Status.COMPLETED);
    }

    @Test
    void aHostWithoutMultiNodeCanNeitherLeadNorLink() throws IOException {
        assertRefusedLocally(Refusal.MULTI_NODE_DISABLED, false, HostFacts.AIRGAP);
    }

    @Test
    void aHostThatIsNotInAirgapModeCanNeitherLeadNorLink() throws IOException {
        assertRefusedLocally(Refusal.NOT_AIRGAP, true, "connected");
    }

    private void assertRefusedLocally(Refusal expected, boolean multiNode, String mode) throws IOException {
        String token = a.lead();
        HostFacts was = b.host.facts();
        b.describe(new HostFacts(
                was.name(),
                was.version(),
                was.deploymentMode(),
                was.osId(),
                was.osVersionId(),
                multiNode,
                mode,
                was.endpoints(),
                was.uiPort(),
                was.workload()));
        String before = a.state() + b.state();

        assertThat(refusal(() -> b.pairing().startLeading(TestAgent.OPERATOR))).isEqualTo(expected);
        assertThat(refusal(() -> b.pairing().link(token, TestAgent.OPERATOR))).isEqualTo(expected);
        assertThat(b.pairing().leader().cannotStart().map(Reason::refusal)).contains(expected);
        assertThat(b.pairing().link().cannotLink().map(Reason::refusal)).contains(expected);
        assertThat(b.dialled).hasValue(0);
        assertThat(a.state() + b.state()).isEqualTo(before);
    }

    @Test
    void aHostWithAClusterWorkloadCannotJoinButCanLead() throws IOException {
        b.describe(withWorkload(b.host.facts(), "k3s (/etc/rancher/k3s/k3s.yaml)"));
        String token = a.lead();
        String before = a.state() + b.state();

        Operation operation = b.link(token);

        assertFailed(operation, Refusal.HAS_WORKLOAD);
        assertThat(operation.reason().orElseThrow().detail()).contains("k3s", "b");
        awaitRefused(Refusal.HAS_WORKLOAD);
        assertThat(a.state() + b.state()).isEqualTo(before);
        assertThat(b.lead()).isNotBlank();
    }

    private static HostFacts withWorkload(HostFacts base, String workload) {
        return new HostFacts(
                base.name(),
                base.version(),
                base.deploymentMode(),
                base.osId(),
                base.osVersionId(),
                base.multiNode(),
                base.installationMode(),
                base.endpoints(),
                base.uiPort(),
                workload);
    }

    @Test
    void theLeaderChecksItsCurrentFactsRatherThanThoseAtTokenCreation() throws IOException {
        String token = a.lead();
        a.describe(facts(a.host.facts(), "0.1.0", DeploymentMode.AGENT, "alpine", "3"));

        assertFailed(b.link(token), Refusal.OS_DIFFERS);
    }

    @Test
    void aHostRefusesItsOwnTokenWithoutConnecting() throws IOException {
        String token = a.lead();
        String before = a.state();

        assertThat(refusal(() -> a.pairing().link(token, TestAgent.OPERATOR))).isEqualTo(Refusal.TOKEN_OWN);
        assertThat(refusal(() -> a.pairing().preview(token))).isEqualTo(Refusal.TOKEN_OWN);
        assertThat(a.dialled).hasValue(0);
        assertThat(a.state()).isEqualTo(before);
    }

    @Test
    void aFollowerCannotLinkAgain() throws IOException {
        TestAgent c = lan.host("c");
        b.link(a.lead());
        String other = c.lead();
        String before = a.state() + b.state() + c.state();

        assertThat(refusal(() -> b.pairing().link(other, TestAgent.OPERATOR))).isEqualTo(Refusal.ALREADY_FOLLOWER);
        assertThat(refusal(() -> b.pairing().startLeading(TestAgent.OPERATOR))).isEqualTo(Refusal.ALREADY_FOLLOWER);
        assertThat(a.state() + b.state() + c.state()).isEqualTo(before);
    }

    @Test
    void aLeaderCannotLinkToAnotherHost() throws IOException {
        String token = a.lead();
        b.lead();
        String before = a.state() + b.state();

        RefusedException refused =
                catchThrowableOfType(RefusedException.class, () -> b.pairing().link(token, TestAgent.OPERATOR));

        assertThat(refused.refusal()).isEqualTo(Refusal.IS_LEADER);
        assertThat(refused.refusal().fix()).contains("Stop token generation");
        assertThat(a.state() + b.state()).isEqualTo(before);
    }

    @Test
    void aSecondLinkIsRefusedWhileTheFirstIsInProgress() throws Exception {
        String token = a.lead();
        java.util.concurrent.CountDownLatch go = new java.util.concurrent.CountDownLatch(1);
        b.beforeDialling = go::await;
        b.pairing().link(token, TestAgent.OPERATOR);

        assertThat(refusal(() -> b.pairing().link(token, TestAgent.OPERATOR))).isEqualTo(Refusal.LINK_IN_PROGRESS);
        assertThat(refusal(() -> b.pairing().startLeading(TestAgent.OPERATOR))).isEqualTo(Refusal.LINK_IN_PROGRESS);
        assertThat(b.pairing().link().cannotLink().map(Reason::refusal)).contains(Refusal.LINK_IN_PROGRESS);
        go.countDown();
        assertThat(b.ended().status()).isEqualTo(Status.COMPLETED);
    }

    @Test
    void anExpiredTokenIsRefusedWithTheTimeSinceItExpired() throws IOException {
        String token = a.lead();
        a.time.pass(120);
        a.token();
        a.time.pass(12);
        String before = a.state() + b.state();

        Operation operation = b.link(token);

        assertFailed(operation, Refusal.TOKEN_EXPIRED);
        assertThat(operation.reason().orElseThrow().detail()).contains(" 12 s ago");
        assertThat(a.state() + b.state()).isEqualTo(before);
    }

    @Test
    void theJoiningHostsClockDoesNotAffectExpiry() throws IOException {
        String token = a.lead();
        b.time.setWall(3 * 3600);
        b.time.pass(500);
        a.time.pass(119);

        assertThat(b.link(token).status()).isEqualTo(Status.COMPLETED);
    }

    @Test
    void aUsedTokenIsRefused() throws IOException {
        TestAgent c = lan.host("c");
        String token = a.lead();
        b.link(token);
        String before = a.state() + c.state();

        assertFailed(c.link(token), Refusal.TOKEN_USED);
        assertThat(a.state() + c.state()).isEqualTo(before);
    }

    @Test
    void aRestartInvalidatesTheTokenAndIssuesANewOne() throws IOException {
        String token = a.lead();

        a.restart();

        assertThat(a.pairing().leader().leading()).isTrue();
        assertThat(a.token()).isNotEqualTo(token);
        Operation operation = b.link(token);
        assertFailed(operation, Refusal.TOKEN_UNKNOWN);
        assertThat(operation.reason().orElseThrow().fix()).contains("current token");
    }

    @Test
    void stoppingTokenGenerationInvalidatesTheToken() throws IOException {
        String token = a.lead();

        a.pairing().stopLeading(Approval.ANY, TestAgent.OPERATOR);

        assertFailed(b.link(token), Refusal.TOKEN_UNKNOWN);
    }

    @Test
    void theStateOfATokenIsNotRevealedWithoutAValidProof() throws IOException {
        String token = a.lead();
        a.time.pass(200);
        a.token();
        PairingToken wrong = Joiner.flipped(token);

        assertThat(refusal(() -> Joiner.preview(b, wrong))).isEqualTo(Refusal.TOKEN_REFUSED);
    }

    @Test
    void anUnreachableLeaderIsReportedWithEachAddressAndError() throws IOException {
        PairingToken token = Joiner.read(a.lead());
        PairingToken nowhere = new PairingToken(
                List.of("127.0.0.1", "127.0.0.2"),
                Map.of("loopback", 60_000),
                token.group(),
                token.id(),
                token.issuer(),
                token.otp());

        Operation operation = b.link(new TokenCodec().write(nowhere));

        assertFailed(operation, Refusal.LEADER_UNREACHABLE);
        assertThat(operation.reason().orElseThrow().detail())
                .contains("loopback://127.0.0.1:60000: nothing is listening")
                .contains("loopback://127.0.0.2:60000: nothing is listening");
    }

    @Test
    void aWrongKeyAtTheLeadersAddressIsReported() throws IOException {
        TestAgent c = lan.host("c");
        PairingToken token = Joiner.read(a.lead());
        PairingToken elsewhere = new PairingToken(
                token.addresses(),
                Map.of("loopback", c.host.facts().endpoints().get(0).port()),
                token.group(),
                token.id(),
                token.issuer(),
                token.otp());
        String before = a.state() + b.state() + c.state();

        Operation operation = b.link(new TokenCodec().write(elsewhere));

        assertFailed(operation, Refusal.WRONG_KEY);
        assertThat(operation.reason().orElseThrow().detail()).contains(c.id().value());
        assertThat(a.state() + b.state() + c.state()).isEqualTo(before);
    }

    @Test
    void aHostThatTheLeaderCannotReachIsRefusedWithItsAddresses() throws IOException {
        TestAgent firewalled = lan.hostBehindFirewall("walled");
        String token = a.lead();
        String before = a.state() + firewalled.state();

        Operation operation = firewalled.link(token);

        assertFailed(operation, Refusal.FOLLOWER_UNREACHABLE);
        assertThat(operation.reason().orElseThrow().detail())
                .contains(firewalled.host.facts().endpoints().get(0).toString())
                .contains(firewalled.host.facts().endpoints().get(1).toString())
                .contains("nothing is listening");
        assertThat(a.state() + firewalled.state()).isEqualTo(before);
    }

    /** Waits for the leader to record the refusal, which happens only after the link has failed on the other host. */
    private void awaitRefused(Refusal expected) {
        await().untilAsserted(() -> assertThat(a.pairing().leader().joining())
                .extracting(one -> one.reason().map(Reason::refusal))
                .containsExactly(Optional.of(expected)));
    }

    private static void assertFailed(Operation operation, Refusal expected) {
        assertThat(operation.status()).isEqualTo(Status.FAILED);
        assertThat(operation.reason().map(Reason::refusal)).contains(expected);
        assertThat(operation.steps()).anyMatch(step -> step.status() == Status.FAILED);
    }

    private static HostFacts facts(HostFacts base, String version, DeploymentMode mode, String os, String osVersion) {
        return new HostFacts(
                base.name(),
                version,
                mode,
                os,
                osVersion,
                base.multiNode(),
                base.installationMode(),
                base.endpoints(),
                base.uiPort(),
                base.workload());
    }

    private static HostFacts at(HostFacts where, HostFacts what) {
        return new HostFacts(
                where.name(),
                what.version(),
                what.deploymentMode(),
                what.osId(),
                what.osVersionId(),
                what.multiNode(),
                what.installationMode(),
                where.endpoints(),
                where.uiPort(),
                what.workload());
    }
}
