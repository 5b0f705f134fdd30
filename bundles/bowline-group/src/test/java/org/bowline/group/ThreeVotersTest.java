package org.bowline.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.FeedState;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.testkit.LoopbackNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ThreeVotersTest {
    /** After this long, any leader regards a stopped voter as unreachable. */
    private static final Duration SILENCE = Duration.ofSeconds(2);

    @TempDir
    Path data;

    private final LoopbackNetwork network = new LoopbackNetwork();
    private GroupHost a;
    private GroupHost b;
    private GroupHost c;
    private List<GroupHost> all = List.of();

    @BeforeEach
    void start() throws IOException {
        a = GroupHost.start(network, "a", data);
        b = GroupHost.start(network, "b", data);
        c = GroupHost.start(network, "c", data);
        all = List.of(a, b, c);
        a.write("one");
        a.link(b);
        a.link(c);
        a.letVote(a, b, c);
        await().until(() -> all.stream().allMatch(host -> host.view().voters().size() == 3));
    }

    @AfterEach
    void stop() throws IOException {
        for (GroupHost host : all) {
            host.close();
        }
    }

    private static GroupHost leading(List<GroupHost> among) {
        return await().until(() -> among.stream().filter(GroupHost::leads).findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    @Test
    void everyVoterCanCommit() throws IOException {
        for (GroupHost host : all) {
            long revision = host.write("by " + host.host.facts().name());

            assertThat(host.view().revision()).isGreaterThanOrEqualTo(revision);
            assertThat(host.view().feed()).isEqualTo(FeedState.NONE);
        }
        await().untilAsserted(() -> assertThat(all)
                .allSatisfy(host -> assertThat(host.texts()).containsExactly("by a", "by b", "by c", "one")));
        assertThat(b.notes().get("by b").orElseThrow().host()).isEqualTo(b.id());
    }

    @Test
    void anExpelledLeaderStopsBeingAVoterAlthoughItStillRuns() throws IOException {
        GroupHost stolen = leading(all);
        List<GroupHost> others = all.stream().filter(host -> host != stolen).toList();

        others.get(0).group().commit(Commit.of(Actor.SYSTEM, new Change.Expel(stolen.id(), 0)));

        await().until(() ->
                others.stream().noneMatch(host -> host.view().voters().contains(stolen.id())));
        others.get(1).writeWithRetry("secret");
        await().untilAsserted(() -> assertThat(others.get(0).texts()).contains("secret"));
        assertThat(stolen.texts()).doesNotContain("secret");
    }

    @Test
    void twoVotersContinueWithoutTheLeaderAndItCatchesUp() throws IOException {
        GroupHost dead = leading(all);
        List<GroupHost> others = all.stream().filter(host -> host != dead).toList();
        dead.kill();
        leading(others);

        others.get(0).writeWithRetry("without");
        others.get(1).writeWithRetry("it");
        dead.start();

        await().untilAsserted(() -> assertThat(dead.texts()).contains("without", "it"));
        dead.writeWithRetry("back");
        await().untilAsserted(() -> assertThat(others.get(0).texts()).contains("back"));
    }

    @Test
    void aCommitWhoseReplyIsLostIsRetriedAndAppliedOnce() throws IOException {
        GroupHost leader = leading(all);
        GroupHost other =
                all.stream().filter(host -> host != leader).findFirst().orElseThrow();
        ProtocolHandler raft = leader.group().handlers().get(0);
        AtomicBoolean mute = new AtomicBoolean(true);
        leader.serve(new ServedProtocol(
                raft.protocol(), channel -> raft.handle(mute.getAndSet(false) ? mute(channel) : channel)));
        long before = leader.view().revision();

        assertThat(other.write("once")).isEqualTo(before + 1);

        await().untilAsserted( // the leader may change
                        () -> {
                            assertThat(mute).isFalse();
                            assertThat(leader.view().revision()).isEqualTo(before + 1);
                        });
    }

    /** Wraps the channel so that everything written to it is discarded. */
    private static Channel mute(Channel channel) {
        return (Channel) Proxy.newProxyInstance(
                Channel.class.getClassLoader(),
                new Class<?>[] {Channel.class},
                (self, method, arguments) -> method.getName().equals("output")
                        ? OutputStream.nullOutputStream()
                        : method.invoke(channel, arguments));
    }

    @Test
    void aVoterIsNotRemovedWhileItIsNeededForAQuorum() throws IOException {
        GroupHost stopped = leading(all);
        stopped.stop();
        List<GroupHost> others = all.stream().filter(host -> host != stopped).toList();
        await().pollDelay(SILENCE).until(() -> others.stream().anyMatch(GroupHost::leads));
        GroupHost next = leading(others);

        next.requestVoters(next, stopped);

        await().during(Duration.ofSeconds(1)).until(() -> next.view().voters().size() == 3);
        next.writeWithRetry("still writable");
        stopped.start();
        await().until(() -> next.view().voters().equals(Set.of(next.id(), stopped.id())));
        await().untilAsserted(() -> assertThat(stopped.texts()).contains("still writable"));
    }

    @Test
    void aSingleRemainingVoterReportsNoQuorum() throws IOException {
        b.stop();
        c.stop();

        RefusedException refused = catchThrowableOfType(RefusedException.class, () -> a.write("alone"));

        assertThat(refused.refusal()).isIn(Refusal.NO_QUORUM, Refusal.MAJORITY_LOST);
        assertThat(a.texts()).contains("one");
        await().until(() -> TestGroup.refusal(() -> a.write("alone")) == Refusal.MAJORITY_LOST);
        b.start();
        c.start();
        await().ignoreException(RefusedException.class).until(() -> a.write("together") > 0);
    }

    @Test
    void shrinkingToOneVoterMakesTheOthersFollowers() throws IOException {
        GroupHost last =
                all.stream().filter(host -> host != leading(all)).findFirst().orElseThrow();
        List<GroupHost> others = all.stream().filter(host -> host != last).toList();

        a.requestVoters(last);

        await().untilAsserted(() -> {
            assertThat(last.view().voters()).containsExactly(last.id());
            assertThat(others).allSatisfy(host -> {
                assertThat(host.view().voter()).isFalse();
                assertThat(host.view().leader()).contains(last.id());
            });
        });
        last.write("alone");
        await().untilAsserted(() ->
                assertThat(others).allSatisfy(host -> assertThat(host.texts()).contains("alone", "one")));
        assertThat(others)
                .allSatisfy(host -> assertThat(catchThrowableOfType(RefusedException.class, () -> host.write("no"))
                                .refusal())
                        .isEqualTo(Refusal.USE_THE_LEADER));
        Set<HostId> members = Set.copyOf(last.trusted());
        assertThat(members).containsExactlyInAnyOrder(a.id(), b.id(), c.id());
    }
}
