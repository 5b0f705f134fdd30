package org.bowline.pairing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.group.MembershipStatus;
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.LinkParticipant;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.plan.Approval;
import org.bowline.api.transport.Channel;
import org.bowline.pairing.membership.LeaveNotice;
import org.bowline.pairing.membership.PendingLeaveNotices;
import org.bowline.pairing.wire.PairingCall;
import org.bowline.pairing.wire.PairingChannel;
import org.bowline.pairing.wire.PairingMessages;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GroupLeaveTest extends TwoHosts {
    @BeforeEach
    void leaderAndFollower() throws IOException {
        assertThat(b.link(a.lead()).status()).isEqualTo(Status.COMPLETED);
    }

    @Test
    void aFollowerUnlinksItself() throws IOException {
        b.pairing().unlink(Approval.ANY, TestAgent.OPERATOR);

        assertThat(b.pairing().link().follower()).isFalse();
        assertThat(b.pairing().hosts()).extracting(HostRow::name).containsExactly("b");
        assertThat(a.pairing().hosts()).extracting(HostRow::name).containsExactly("a");
        assertThat(notices().open()).isEmpty();
    }

    @Test
    void aFollowerCanUnlinkWhileItsLeaderIsUnreachableAndNotifiesItLater() throws IOException {
        lan.network.isolate(a.id());

        b.pairing().unlink(Approval.ANY, TestAgent.OPERATOR);

        assertThat(b.pairing().link().follower()).isFalse();
        assertThat(a.pairing().hosts()).hasSize(2);
        assertThat(notices().open()).hasSize(1);
        b.restart();
        lan.network.heal();
        await().untilAsserted(() -> {
            b.time.pass(31);
            b.pairing().followerRound();
            assertThat(a.pairing().hosts()).hasSize(1);
        });
        assertThat(notices().open()).isEmpty();
    }

    @Test
    void aPendingLeaveNoticeDoesNotAffectANewLink() throws IOException {
        lan.network.isolate(a.id());
        b.pairing().unlink(Approval.ANY, TestAgent.OPERATOR);
        lan.network.heal();
        assertThat(b.link(a.token()).status()).isEqualTo(Status.COMPLETED);

        await().untilAsserted(() -> {
            b.time.pass(31);
            b.pairing().followerRound();
            assertThat(notices().open()).isEmpty();
        });

        assertThat(a.pairing().hosts()).hasSize(2);
        assertThat(b.pairing().link().follower()).isTrue();
    }

    @Test
    void aRepeatedLeaveNoticeIsIgnoredAfterANewLink() throws IOException {
        LeaveNotice old = LeaveNotice.to(b.group.view());
        b.pairing().unlink(Approval.ANY, TestAgent.OPERATOR);
        b.link(a.token());

        PairingCall.to(b.services(), a.id(), a.host.facts().endpoints(), Duration.ofSeconds(3))
                .send("leave", new PairingMessages.Member(old.group(), old.link()));

        assertThat(a.pairing().hosts()).hasSize(2);
        assertThat(a.recorded()).containsOnlyOnce("link.left done");
    }

    @Test
    void anInterruptedUnlinkIsCompletedAfterARestart() throws IOException {
        notices().add(LeaveNotice.to(b.group.view()));

        b.restart();

        await().untilAsserted(() -> assertThat(b.pairing().link().follower()).isFalse());
        assertThat(a.pairing().hosts()).hasSize(1);
        await().untilAsserted(() -> assertThat(notices().open()).isEmpty());
    }

    @Test
    void aFollowerBecomesStandaloneWhenItsLeaderUnlinksIt() throws IOException {
        a.pairing().unlink(b.id(), Approval.ANY, TestAgent.OPERATOR);

        assertThat(a.pairing().hosts()).extracting(HostRow::name).containsExactly("a");
        await().untilAsserted(() -> assertThat(b.pairing().link().follower()).isFalse());
        assertThat(b.pairing().hosts()).extracting(HostRow::name).containsExactly("b");
    }

    @Test
    void aFollowerRemovedWhileUnreachableLeavesWhenItReconnects() throws IOException {
        lan.network.isolate(b.id());
        a.pairing().unlink(b.id(), Approval.ANY, TestAgent.OPERATOR);
        b.pairing().followerRound();
        assertThat(b.pairing().link().follower()).isTrue();

        lan.network.heal();

        await().untilAsserted(() -> {
            b.time.pass(31);
            b.pairing().followerRound();
            assertThat(b.pairing().link().follower()).isFalse();
        });
    }

    @Test
    void aFollowerLeavesOnlyIfItsLeaderReportsItsRemovalFromThisGroup() throws IOException {
        String group = b.group.view().id();
        MembershipStatus elsewhere = new MembershipStatus(MembershipStatus.State.OTHER_GROUP, group, 1, 99, null);
        a.host(membershipHandler(elsewhere, new AtomicBoolean())); // hides the real status from b
        a.pairing().unlink(b.id(), Approval.ANY, TestAgent.OPERATOR);

        respondWith(elsewhere);
        assertThat(b.pairing().link().follower()).isTrue();

        respondWith(new MembershipStatus(MembershipStatus.State.OUT, "othergroupaaaaaa", 1, 99, null));
        assertThat(b.pairing().link().follower()).isTrue();

        respondWith(new MembershipStatus(MembershipStatus.State.OUT, group, 1, 99, null));
        assertThat(b.pairing().link().follower()).isFalse();
    }

    @Test
    void onlyARestoredFollowerLeavesWhenItsLeaderReportsANewerLink() throws IOException {
        String group = b.group.view().id();
        long link = b.group.view().member(b.id()).orElseThrow().link();
        MembershipStatus same = new MembershipStatus(MembershipStatus.State.MEMBER, group, 1, link, null);
        MembershipStatus newer = new MembershipStatus(MembershipStatus.State.MEMBER, group, 1, link + 1, null);
        b.group.loseLeader(Optional.of(Duration.ofSeconds(1)));

        respondWith(newer);
        assertThat(b.pairing().link().follower()).isTrue();

        respondWith(same);
        b.group.restoring();
        respondWith(same);
        assertThat(b.pairing().link().follower()).isTrue();

        respondWith(newer);
        assertThat(b.pairing().link().follower()).isFalse();
    }

    @Test
    void unlinkIsRefusedForLeadersUnknownHostsAndOtherFollowers() throws IOException {
        TestAgent c = lan.host("c");
        c.link(a.token());

        assertThat(refusal(() -> a.pairing().unlink(Approval.ANY, TestAgent.OPERATOR)))
                .isEqualTo(Refusal.NOT_FOLLOWER);
        assertThat(refusal(() -> a.pairing().unlink(a.id(), Approval.ANY, TestAgent.OPERATOR)))
                .isEqualTo(Refusal.NOT_FOLLOWER);
        assertThat(refusal(() -> b.pairing().unlink(c.id(), Approval.ANY, TestAgent.OPERATOR)))
                .isEqualTo(Refusal.USE_THE_LEADER);
        assertThat(refusal(() -> a.pairing().unlink(lan.host("d").id(), Approval.ANY, TestAgent.OPERATOR)))
                .isEqualTo(Refusal.HOST_UNKNOWN);
        assertThat(a.pairing().hosts()).hasSize(3);
    }

    @Test
    void aLeaveNoticeFromANonMemberRemovesNobody() throws IOException {
        TestAgent stranger = lan.host("stranger");
        long link = a.group.view().member(b.id()).orElseThrow().link();
        PairingCall request =
                PairingCall.to(stranger.services(), a.id(), a.host.facts().endpoints(), Duration.ofSeconds(3));

        request.send("leave", new PairingMessages.Member(a.group.view().id(), link));

        assertThat(a.pairing().hosts()).hasSize(2);
    }

    @Test
    void anUnlinkedHostCanBeLinkedAgain() throws IOException {
        b.pairing().unlink(Approval.ANY, TestAgent.OPERATOR);

        assertThat(b.link(a.token()).status()).isEqualTo(Status.COMPLETED);
        assertThat(a.pairing().hosts()).hasSize(2);
    }

    @Test
    void tokenGenerationStopsOnlyWithoutFollowersAndTheHostCanThenBeLinked() throws IOException {
        assertThat(refusal(() -> a.pairing().stopLeading(Approval.ANY, TestAgent.OPERATOR)))
                .isEqualTo(Refusal.HAS_FOLLOWERS);
        assertThat(a.pairing().leader().cannotStop().orElseThrow().detail()).endsWith(": b");
        assertThat(a.pairing().leader().leading()).isTrue();

        b.pairing().unlink(Approval.ANY, TestAgent.OPERATOR);
        a.pairing().stopLeading(Approval.ANY, TestAgent.OPERATOR);

        assertThat(a.pairing().leader().leading()).isFalse();
        assertThat(a.pairing().leader().token()).isEmpty();
        assertThat(refusal(() -> a.pairing().stopLeading(Approval.ANY, TestAgent.OPERATOR)))
                .isEqualTo(Refusal.NOT_LEADING);
        assertThat(a.link(b.lead()).status()).isEqualTo(Status.COMPLETED);
        assertThat(a.pairing().link().leader()).contains(b.id());
    }

    private PendingLeaveNotices notices() {
        return new PendingLeaveNotices(data.resolve("b/pairing"));
    }

    /** Makes the follower query its membership, and returns once it has acted on the given response. */
    private void respondWith(MembershipStatus response) {
        AtomicBoolean queried = new AtomicBoolean();
        a.host(membershipHandler(response, queried));
        await().until(() -> {
            b.time.pass(31);
            b.pairing().followerRound();
            return queried.get();
        });
        b.pairing().followerRound(); // waits for any query in progress on b's own thread
    }

    private static ProtocolHandler membershipHandler(MembershipStatus response, AtomicBoolean queried) {
        return new ProtocolHandler() {
            @Override
            public String protocol() {
                return PairingChannel.PROTOCOL;
            }

            @Override
            public void handle(Channel channel) throws IOException {
                PairingChannel stream = new PairingChannel(channel);
                stream.receive(PairingMessages.MEMBERSHIP);
                queried.set(true);
                stream.send(PairingMessages.MEMBERSHIP, response);
            }
        };
    }

    @Test
    void anUnlinkShowsTheWarningsOfModulesAndWaitsForThemEvenIfOneFails() throws IOException {
        List<Boolean> standalone = new CopyOnWriteArrayList<>();
        LinkParticipant failing = new LinkParticipant() {
            @Override
            public String module() {
                return "content";
            }

            @Override
            public List<String> contributions() {
                return List.of();
            }

            @Override
            public void accept(HostId host, byte[] offer, Actor actor) {
                throw new AssertionError("no host is joining");
            }

            @Override
            public List<String> unlinkWarnings(HostId host) {
                return List.of(host + " has the only key");
            }

            @Override
            public void onUnlink() throws IOException {
                standalone.add(b.group.view().hasSingleMember());
                throw new IOException("the disk is full");
            }
        };
        b.pairing().participants = List.of(failing, failing);
        a.pairing().participants = List.of(failing);
        for (Pairing.Action action : List.of(Pairing.Action.UNLINK, Pairing.Action.FORGET)) {
            assertThat(a.pairing().plan(action, Optional.of(b.id())).warnings()).contains(b.id() + " has the only key");
        }

        b.pairing().unlink(Approval.ANY, TestAgent.OPERATOR);

        assertThat(standalone).containsExactly(true, true);
        assertThat(notices().open()).isEmpty();
    }
}
