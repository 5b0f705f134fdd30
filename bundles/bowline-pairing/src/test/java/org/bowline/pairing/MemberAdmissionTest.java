package org.bowline.pairing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.LinkParticipant;
import org.bowline.api.pairing.LinkView.Operation;
import org.bowline.pairing.join.LinkClientChannel;
import org.bowline.pairing.state.PairingSliceValue;
import org.bowline.pairing.token.PairingToken;
import org.bowline.pairing.wire.PairingChannel;
import org.junit.jupiter.api.Test;

/** Tests how the leader admits joining hosts. */
class MemberAdmissionTest extends TwoHosts {
    @Test
    void exactlyOneOfAHundredHostsWithTheSameTokenIsAdmitted() throws IOException {
        String token = a.lead();
        List<TestAgent> crowd = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            crowd.add(lan.host("host-" + i));
        }

        List<Operation> results = new ArrayList<>();
        for (int first = 0; first < 100; first += 25) { // a leader allows 32 concurrent exchanges
            List<TestAgent> wave = crowd.subList(first, first + 25);
            for (TestAgent agent : wave) {
                agent.pairing().link(token, TestAgent.OPERATOR);
            }
            wave.forEach(agent -> results.add(agent.ended()));
        }

        assertThat(results).filteredOn(end -> end.status() == Status.COMPLETED).hasSize(1);
        assertThat(results)
                .filteredOn(end -> end.status() == Status.FAILED)
                .extracting(end -> end.reason().map(Reason::refusal).orElseThrow())
                .hasSize(99)
                .containsOnly(Refusal.TOKEN_USED);
        assertThat(a.pairing().hosts()).hasSize(2);
        assertThat(a.token()).isNotEqualTo(token);
    }

    @Test
    void aHostThatNeverConfirmsIsRemovedAfterAMinute() throws IOException {
        Joiner.admittedOnly(b, a.lead());
        assertThat(a.pairing().hosts()).hasSize(2);
        a.pairing().leaderRound();

        a.time.pass(59);
        a.pairing().leaderRound();
        assertThat(a.pairing().hosts()).hasSize(2);
        a.time.pass(1);
        a.pairing().leaderRound();

        assertThat(a.pairing().hosts()).extracting(HostRow::name).containsExactly("a");
        assertThat(a.pairing().leader().joining())
                .extracting(joining -> joining.status())
                .containsExactly(Status.FAILED);
        assertThat(b.link(a.token()).status()).isEqualTo(Status.COMPLETED);
    }

    @Test
    void aHostThatConfirmedStays() throws IOException {
        b.link(a.lead());

        a.time.pass(600);
        a.pairing().leaderRound();

        assertThat(a.pairing().hosts()).hasSize(2);
    }

    @Test
    void theSameHostCanRetryAfterALostResponse() throws IOException {
        String token = a.lead();
        AtomicInteger calls = new AtomicInteger();
        b.channelWrapper = channel -> calls.incrementAndGet() == 1 ? new CutChannel(channel, 2) : channel;

        Operation operation = b.link(token);

        assertThat(operation.status()).isEqualTo(Status.COMPLETED);
        assertThat(calls).hasValue(3); // the lost attempt, the retry and the confirmation
        assertThat(a.pairing().hosts()).hasSize(2);
    }

    @Test
    void onlyTheSameHostCanRetryAndOnlyForAMinute() throws IOException {
        String token = a.lead();
        Joiner.admittedOnly(b, token);
        TestAgent c = lan.host("c");

        assertThat(refusal(() -> Joiner.admittedOnly(c, token))).isEqualTo(Refusal.TOKEN_USED);

        Joiner.admittedOnly(b, token);
        a.time.pass(61);
        assertThat(refusal(() -> Joiner.admittedOnly(b, token))).isEqualTo(Refusal.TOKEN_USED);
    }

    @Test
    void aHostThatStoppedBeforeConfirmingConfirmsAfterItsRestart() throws IOException {
        String token = a.lead();
        try (LinkClientChannel exchange = LinkClientChannel.dial(b.services(), Joiner.read(token))) {
            exchange.hello(false);
            b.group.follow(exchange.prove(java.util.Map.of()));
        }

        b.restart();

        await().untilAsserted(() -> assertThat(a.group
                        .slice(PairingSliceValue.SLICE, PairingSliceValue.class)
                        .get(PairingSliceValue.joining(b.id())))
                .isEmpty());
        a.time.pass(120);
        a.pairing().leaderRound();
        assertThat(a.pairing().hosts()).hasSize(2);
    }

    @Test
    void aLinkInterruptedBeforeTheProofChangesNothing() throws IOException {
        String token = a.lead();
        String before = a.state() + b.state();
        b.channelWrapper = channel -> new CutChannel(channel, 1);

        Operation operation = b.link(token);

        assertThat(operation.reason().map(Reason::refusal)).contains(Refusal.PAIRING_INTERRUPTED);
        assertThat(a.state() + b.state()).isEqualTo(before);
        assertThat(a.token()).isEqualTo(token);
    }

    @Test
    void invalidProofsAreThrottledWithoutConsumingTheTokenOrBlockingOtherHosts() throws IOException {
        String token = a.lead();
        PairingToken flipped = Joiner.flipped(token);
        TestAgent attacker = lan.host("liar");

        for (int i = 0; i < 5; i++) {
            assertThat(refusal(() -> Joiner.preview(attacker, flipped))).isEqualTo(Refusal.TOKEN_REFUSED);
        }
        for (int i = 0; i < 195; i++) {
            assertThat(refusal(() -> Joiner.preview(attacker, flipped))).isEqualTo(Refusal.PAIRING_THROTTLED);
        }

        assertThat(b.link(token).status()).isEqualTo(Status.COMPLETED);
        a.time.pass(61);
        PairingToken next = Joiner.flipped(a.token());
        assertThat(refusal(() -> Joiner.preview(attacker, next))).isEqualTo(Refusal.TOKEN_REFUSED);
    }

    @Test
    void idleConnectionsAndOversizedMessagesDoNotBlockOtherHosts() throws IOException {
        String token = a.lead();
        TestAgent quiet = lan.host("quiet");
        for (int i = 0; i < 100; i++) {
            quiet.services()
                    .peers()
                    .open(a.host.facts().endpoints().get(0), a.id(), PairingChannel.PROTOCOL, Duration.ofSeconds(3));
        }
        PairingChannel loud = new PairingChannel(quiet.services()
                .peers()
                .open(a.host.facts().endpoints().get(0), a.id(), PairingChannel.PROTOCOL, Duration.ofSeconds(3)));
        loud.channel().output().write(new byte[] {0x7f, -1, -1, -1});

        assertThatThrownBy(loud::receive).isInstanceOf(IOException.class);
        assertThat(b.link(token).status()).isEqualTo(Status.COMPLETED);
    }

    @Test
    void aPreviewDoesNotConsumeTheToken() throws IOException {
        String token = a.lead();

        for (int i = 0; i < 10; i++) {
            b.pairing().preview(token);
        }

        assertThat(b.link(token).status()).isEqualTo(Status.COMPLETED);
    }

    @Test
    void theJoiningHostLearnsWhatTheLeaderHasBeforeItMakesItsOffer() throws IOException {
        FakeParticipant leaders = new FakeParticipant(false);
        FakeParticipant own = new FakeParticipant(false);
        leaders.inventory = "x".repeat(1 << 20); // the maximum allowed size
        a.pairing().participants = List.of(leaders);
        b.pairing().participants = List.of(own);

        b.link(a.lead());

        assertThat(own.received).isEqualTo(leaders.inventory);
    }

    @Test
    void theLeaderImportsWhatTheJoiningHostOffers() throws IOException {
        FakeParticipant leaders = new FakeParticipant(false);
        a.pairing().participants = List.of(leaders);
        b.pairing().participants = List.of(new FakeParticipant(false));

        assertThat(b.pairing().preview(a.lead()).brings()).containsExactly("one file");
        b.link(a.token());

        assertThat(leaders.imported).containsExactly(b.id() + " brings a file");
    }

    @Test
    void contentAddedWhileTheHostIsConnectingIsIncludedInItsOffer() throws IOException {
        FakeParticipant leaders = new FakeParticipant(false);
        FakeParticipant own = new FakeParticipant(false);
        a.pairing().participants = List.of(leaders);
        b.pairing().participants = List.of(own);
        b.beforeDialling = () -> own.offered = "two files";

        b.link(a.lead());

        assertThat(leaders.imported).containsExactly(b.id() + " brings two files");
    }

    @Test
    void aLinkFailsIfNoModuleOnTheLeaderAcceptsTheOffer() throws IOException {
        FakeParticipant own = new FakeParticipant(false);
        b.pairing().participants = List.of(own);

        Operation operation = b.link(a.lead());

        assertThat(operation.reason().map(Reason::refusal)).contains(Refusal.PAIRING_INTERRUPTED);
        assertThat(a.pairing().hosts()).hasSize(1);
        own.offered = "";
        assertThat(b.link(a.token()).status()).isEqualTo(Status.COMPLETED);
    }

    @Test
    void aHostIsRemovedAgainIfItsOfferCannotBeImported() throws IOException {
        a.pairing().participants = List.of(new FakeParticipant(true));
        b.pairing().participants = List.of(new FakeParticipant(true));

        Operation operation = b.link(a.lead());

        assertThat(operation.status()).isEqualTo(Status.FAILED);
        assertThat(operation.reason().orElseThrow().detail()).contains("the store is full");
        assertThat(a.pairing().hosts()).hasSize(1);
        assertThat(b.pairing().link().follower()).isFalse();
    }

    @Test
    void anUnexpectedImportErrorLeavesNoMemberBehind() throws IOException {
        FakeParticipant broken = new FakeParticipant(false);
        broken.fault = Optional.of(new IllegalStateException("the store is closed"));
        a.pairing().participants = List.of(broken);
        b.pairing().participants = List.of(new FakeParticipant(false));

        Operation operation = b.link(a.lead());

        assertThat(operation.reason().orElseThrow().detail()).contains("the store is closed");
        assertThat(a.pairing().hosts()).hasSize(1);
    }

    @Test
    void listenersAreNotifiedWhenTheTokenIsRenewed() throws IOException {
        a.lead();
        a.pairing().leaderRound();
        AtomicInteger woken = new AtomicInteger();
        a.pairing().watch(woken::incrementAndGet);
        String first = a.token();

        a.time.pass(120);
        Duration next = a.pairing().leaderRound();

        assertThat(woken).hasPositiveValue();
        assertThat(a.token()).isNotEqualTo(first);
        assertThat(next).isPositive().isLessThanOrEqualTo(Duration.ofSeconds(120));
    }

    private static final class FakeParticipant implements LinkParticipant {
        private final boolean full;
        private volatile String inventory = "";
        private volatile String received = "";
        private volatile String offered = "a file";
        private final List<String> imported = new ArrayList<>();
        private Optional<RuntimeException> fault = Optional.empty();

        FakeParticipant(boolean full) {
            this.full = full;
        }

        @Override
        public String module() {
            return "content";
        }

        @Override
        public byte[] inventory() {
            return inventory.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public byte[] offer(byte[] leaders) {
            received = new String(leaders, StandardCharsets.UTF_8);
            return offered.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public List<String> contributions() {
            return List.of("one file");
        }

        @Override
        public void accept(HostId host, byte[] offer, Actor actor) throws IOException {
            fault.ifPresent(cause -> {
                throw cause;
            });
            if (full) {
                throw new IOException("the store is full");
            }
            imported.add(host + " brings " + new String(offer, StandardCharsets.UTF_8));
        }
    }
}
