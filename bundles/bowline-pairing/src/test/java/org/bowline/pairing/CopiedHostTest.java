package org.bowline.pairing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.GroupReport;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.peers.Presence;
import org.bowline.api.plan.Approval;
import org.bowline.base.json.Json;
import org.bowline.pairing.join.LinkClientChannel;
import org.bowline.pairing.state.PairingServices;
import org.bowline.pairing.token.PairingToken;
import org.bowline.pairing.wire.PairingMessages;
import org.bowline.testkit.LoopbackPeers;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestHost;
import org.junit.jupiter.api.Test;

/** Tests a machine that has a member's key because its disk was copied from that member. */
class CopiedHostTest extends TwoHosts {
    @Test
    void aCopyOfAMemberCannotLink() throws IOException {
        b.link(a.lead());
        reportMembership();
        cutConnectionsFromTheLeader(); // leaves only the presence report
        String before = a.state();

        assertThat(refusalsOf(copyAt(lan.network.reserve()))).contains(Refusal.HOST_COPIED.code());

        assertThat(a.state()).isEqualTo(before);
    }

    @Test
    void aCopyCannotReplaceALinkThatIsNotConfirmedYet() throws IOException {
        admitWithoutConfirmation();
        reportMembership();
        cutConnectionsFromTheLeader();

        assertThat(refusalsOf(copyAt(lan.network.reserve()))).contains(Refusal.HOST_COPIED.code());
    }

    @Test
    void aCopyIsRefusedBeforeTheOriginalHasReportedAnything() throws IOException {
        admitWithoutConfirmation();

        assertThat(refusalsOf(copyAt(lan.network.reserve()))).contains(Refusal.HOST_COPIED.code());
    }

    @Test
    void aCopyIsRefusedThoughItSharesAnAddressWithTheOriginal() throws IOException {
        Endpoint shared = lan.network.reserve();
        b.describe(
                b.host.facts().withEndpoints(List.of(b.host.facts().endpoints().get(0), shared)));
        admitWithoutConfirmation();

        assertThat(refusalsOf(copyAt(shared))).contains(Refusal.HOST_COPIED.code());
    }

    @Test
    void aCopyThatPassedTheChecksBeforeTheOriginalWasAdmittedIsRefused() throws IOException {
        Endpoint ofCopy = lan.network.reserve();
        PairingToken token = Joiner.read(a.lead());
        MemoryTrust trust = new MemoryTrust();
        try (LoopbackPeers listener = new LoopbackPeers(lan.network.join(ofCopy, b.identity, trust), trust);
                LinkClientChannel original = LinkClientChannel.dial(b.services(), token);
                LinkClientChannel copy = LinkClientChannel.dial(copyAt(ofCopy), token)) {
            listener.host(b.pairing());
            original.hello(false);
            copy.hello(false);
            original.prove(Map.of());

            assertThat(refusal(() -> copy.prove(Map.of()))).isEqualTo(Refusal.HOST_COPIED);
        }
    }

    @Test
    void aCopyIsRefusedThoughItAdvertisesOnlyTheOriginalsAddress() throws IOException {
        admitWithoutConfirmation();

        assertThat(refusalsOf(copyAt(b.host.facts().endpoints().get(0)))).contains(Refusal.HOST_COPIED.code());
    }

    @Test
    void aHostThatStillListensAtAnAddressThatItNoLongerAdvertisesIsNoCopy() throws IOException {
        admitWithoutConfirmation();

        assertThat(refusalsOf(originalAt(lan.network.reserve()))).doesNotContain(Refusal.HOST_COPIED.code());
    }

    @Test
    void theLeaderDoesNotLookForTheOriginalAgainWhileOtherHostsWaitForAdmission() throws IOException {
        Endpoint dead = lan.network.reserve();
        Endpoint own = b.host.facts().endpoints().get(0);
        b.describe(b.host.facts().withEndpoints(List.of(own, dead)));
        PairingToken token = admitWithoutConfirmation();

        try (LinkClientChannel retry = LinkClientChannel.dial(originalAt(own), token)) {
            retry.hello(false);
            assertThat(a.limits.remove(dead)).isNotNull();
            retry.prove(Map.of());
        }

        assertThat(a.limits).doesNotContainKey(dead);
    }

    @Test
    void aMemberThatNoLongerAnswersAtItsOldAddressIsNoCopy() throws IOException {
        admitWithoutConfirmation();
        cutConnectionsFromTheLeader();

        assertThat(refusalsOf(copyAt(lan.network.reserve()))).doesNotContain(Refusal.HOST_COPIED.code());
    }

    @Test
    void aHostThatRetriesIsNoCopyThoughItsOwnReportIsStillThere() throws IOException {
        PairingToken token = admitWithoutConfirmation();
        reportMembership();

        try (LinkClientChannel retry = LinkClientChannel.dial(b.services(), token)) {
            assertThat(retry.hello(false).outcomes())
                    .extracting(PairingMessages.Outcome::refusal)
                    .doesNotContain(Refusal.HOST_COPIED.code());
            assertThat(retry.prove(Map.of()).groupId()).isEqualTo(a.group.view().id());
        }
    }

    @Test
    void aCopyOfAMemberCannotUnlinkTheOriginal() throws IOException {
        b.link(a.lead());
        String before = a.state() + b.state();
        String ip = b.host.facts().endpoints().get(0).ip();
        a.presence.publish(Presence.COPIES, (b.id() + " " + ip).getBytes(StandardCharsets.US_ASCII));

        assertThat(catchThrowableOfType(
                                RefusedException.class, () -> b.pairing().unlink(Approval.ANY, TestAgent.OPERATOR))
                        .refusal())
                .isEqualTo(Refusal.HOST_COPIED);

        assertThat(a.state() + b.state()).isEqualTo(before);
    }

    /** Returns the token that host b has used. */
    private PairingToken admitWithoutConfirmation() throws IOException {
        PairingToken token = Joiner.read(a.lead());
        try (LinkClientChannel lost = LinkClientChannel.dial(b.services(), token)) {
            lost.hello(false);
            lost.prove(Map.of());
        }
        return token;
    }

    private List<String> refusalsOf(PairingServices host) throws IOException {
        try (LinkClientChannel other = LinkClientChannel.dial(host, Joiner.read(a.token()))) {
            return other.hello(false).outcomes().stream()
                    .map(PairingMessages.Outcome::refusal)
                    .toList();
        }
    }

    /** Returns a machine with the key of host b, which still listens at its own address. */
    private PairingServices copyAt(Endpoint... endpoints) {
        return withKeyOfB(TestHost.linkable("b", data.resolve("copy"), endpoints));
    }

    /** Returns host b as it would describe itself with other addresses, which the leader does not know yet. */
    private PairingServices originalAt(Endpoint... endpoints) {
        return withKeyOfB(new TestHost(b.host.data(), TestHost.linkableFacts("b", endpoints), b.host.bootId()));
    }

    private PairingServices withKeyOfB(TestHost host) {
        return new PairingServices(
                b.identity,
                host,
                b.group,
                b.services().peers(),
                b.presence,
                b.audit,
                b.time,
                b.time::nanos,
                () -> false);
    }

    private void cutConnectionsFromTheLeader() {
        a.beforeDialling = () -> {
            throw new IOException("No route to host");
        };
    }

    /** Makes host b report that it is in the leader's group. */
    private void reportMembership() throws IOException {
        GroupReport report =
                new GroupReport(a.group.view().id(), 1, a.group.view().revision());
        b.presence.publish(GroupReport.KEY, Json.MAPPER.writeValueAsBytes(report));
    }
}
