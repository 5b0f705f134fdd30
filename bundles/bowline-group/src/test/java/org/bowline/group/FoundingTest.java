package org.bowline.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Endpoint;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.LoopbackPeers;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a new group whose founding entry is delayed. */
class FoundingTest {
    @TempDir
    Path data;

    private final ChangeSignal changes = new ChangeSignal(() -> {});
    private Member self;
    private LoopbackPeers peers;
    private Membership membership;
    private EntryCommitter committer;
    private VoterReconciler voterReconciler;

    @BeforeEach
    void start() throws IOException {
        LoopbackNetwork network = new LoopbackNetwork();
        TestIdentity identity = new TestIdentity();
        Endpoint at = network.reserve();
        self = new Member(identity.id(), identity.key(), TestHost.linkableFacts("a", at), 0);
        MemoryTrust trust = new MemoryTrust(identity.trusted(at));
        peers = new LoopbackPeers(network.join(at, identity, trust), trust);
        VoterSlice voterSlice = new VoterSlice();
        committer = new EntryCommitter(self.id(), changes);
        var restored = new RestoredHosts(
                self.id(), new MemoryPresence(new MemoryPresence.Board(), self.id(), "boot"), voterSlice, data);
        voterReconciler = new VoterReconciler(self.id(), voterSlice, committer, restored);
        CurrentGroup current = CurrentGroup.founded(self);
        membership = Membership.open(
                new MembershipDependencies(
                        self.id(),
                        voterSlice,
                        restored,
                        new GroupStorage(data),
                        peers,
                        Duration.ofMillis(800),
                        changes::wake),
                current,
                current.seed());
    }

    @AfterEach
    void stop() throws IOException {
        voterReconciler.close();
        membership.close();
        peers.close();
    }

    private long write() {
        try {
            Change put = new Change.Put("notes", "one", new byte[] {'1'});
            return committer.commit(membership, Commit.of(GroupHost.ANNA, put));
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    @Test
    void theFoundingEntryPrecedesAllOtherCommits() throws IOException {
        await().until(membership::leads);
        CompletableFuture<Long> written = CompletableFuture.supplyAsync(this::write);
        await().during(Duration.ofMillis(500)).until(() -> !written.isDone());

        committer.found(membership, voterReconciler.founding(self));

        assertThat(written.join()).isEqualTo(2);
        assertThat(membership.state().has(self.id())).isTrue();
    }
}
