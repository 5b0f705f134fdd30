package org.bowline.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.group.FeedState;
import org.bowline.api.group.Takeover;
import org.bowline.api.identity.HostId;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.TestIdentity;

/** A leader {@code a} and its followers, all up to date. */
final class TestGroup implements Closeable {
    private static final HostId FOLLOWER = new TestIdentity().id();

    final LoopbackNetwork network = new LoopbackNetwork();
    private final Path data;
    private final Map<String, GroupHost> hosts = new LinkedHashMap<>();

    TestGroup(Path data, String... followers) throws IOException {
        this.data = data;
        GroupHost leader = add("a");
        for (String name : followers) {
            leader.link(add(name));
        }
        leader.write("one");
        leader.write("two");
        for (String name : followers) {
            awaitSame(get(name), leader);
        }
    }

    /** Starts an additional standalone host. */
    GroupHost add(String name) throws IOException {
        GroupHost host = GroupHost.start(network, name, data);
        hosts.put(name, host);
        return host;
    }

    GroupHost get(String name) {
        return Objects.requireNonNull(hosts.get(name));
    }

    /** Waits until the survivor has lost its leader, then triggers a takeover and waits for it to complete. */
    Takeover takeOver(GroupHost survivor) throws IOException {
        survivor.awaitLost();
        Takeover takeover = survivor.group().takeOver(GroupHost.ANNA);
        await().until(() -> survivor.leads() && !survivor.group().current().isNew());
        return takeover;
    }

    /** Presents the takeover to the host as soon as it is eligible to follow, and waits for the feed to arrive. */
    void follow(GroupHost host, Takeover takeover, GroupHost presenter) throws IOException {
        if (!host.view().voter() && !host.view().voters().contains(presenter.id())) {
            host.awaitLost();
        }
        host.group().onTakeover(takeover, presenter.id());
        assertThat(host.view().id()).isEqualTo(takeover.group());
        awaitFed(host);
    }

    /** Presents the voter with a takeover that another host already follows. */
    static void challenge(GroupHost voter, Takeover takeover, GroupHost presenter) {
        voter.seeInGroup(FOLLOWER, takeover.group());
        show(voter, takeover, presenter);
    }

    /** Presents the takeover to the voter, retrying until it notices that the challenger has disconnected. */
    static void show(GroupHost voter, Takeover takeover, GroupHost presenter) {
        await().until(() -> {
            try {
                voter.group().onTakeover(takeover, presenter.id());
                return true;
            } catch (RefusedException e) {
                assertThat(e.refusal()).isEqualTo(Refusal.LEADER_REACHABLE);
                return false;
            }
        });
    }

    static void awaitFed(GroupHost host) {
        await().untilAsserted(() -> assertThat(host.view().feed()).isEqualTo(FeedState.CONNECTED));
    }

    /** Waits until the follower has the same state as the leader. */
    static void awaitSame(GroupHost follower, GroupHost leader) {
        await().untilAsserted(() -> {
            assertThat(follower.view().revision()).isEqualTo(leader.view().revision());
            assertThat(follower.notes().all()).isEqualTo(leader.notes().all());
            assertThat(follower.view().members()).isEqualTo(leader.view().members());
        });
    }

    static RefusalType refusal(ThrowingCallable call) {
        RefusedException refused = catchThrowableOfType(RefusedException.class, call);
        return Objects.requireNonNull(refused, "expected a refusal").refusal();
    }

    @Override
    public void close() throws IOException {
        for (GroupHost host : hosts.values()) {
            host.close();
        }
    }
}
