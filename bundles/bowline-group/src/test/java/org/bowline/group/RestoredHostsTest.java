package org.bowline.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.group.MembershipStatus;
import org.bowline.api.group.Takeover;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoredHostsTest {
    @TempDir
    private Path data;

    @Test
    void aHostThatVotedSinceItsBackupIsRemovedBeforeItVotesAgain() throws IOException {
        try (TestGroup hosts = new TestGroup(data, "b", "c")) {
            GroupHost a = hosts.get("a");
            GroupHost b = hosts.get("b");
            GroupHost c = hosts.get("c");
            Map<String, byte[]> backup = c.group().backup();
            a.letVote(a, b, c);
            c.stop();
            a.writeWithRetry("three");

            c.restore(backup);
            TestGroup.awaitSame(c, a);
            await().during(Duration.ofMillis(300))
                    .until(() -> c.group().current().voter() == null && isWaiting(c));
            long before = a.view().revision();
            a.seeRestored(c);
            b.seeRestored(c);

            await().until(() -> c.view().voter() && c.view().revision() >= before + 3);
            await().until(() -> !isWaiting(c));
            assertThat(c.view().revision()).as("removed, confirmed, added").isEqualTo(before + 3);
            a.stop();
            c.writeWithRetry("four");
            a.begin();
            assertThat(c.texts()).containsExactlyInAnyOrder("one", "two", "three", "four");
        }
    }

    private static boolean isWaiting(GroupHost host) {
        return host.presence.reports().get(host.id()).values().containsKey(RestoredHosts.NAME);
    }

    @Test
    void aVoterIsNotRemovedWhenACopyOfItIsRestored() throws IOException {
        try (TestGroup hosts = new TestGroup(data, "b", "c")) {
            GroupHost a = hosts.get("a");
            a.letVote(a, hosts.get("b"), hosts.get("c"));
            long before = a.view().revision();

            a.seeRestored(hosts.get("c"));

            assertThat(a.write("three")).isEqualTo(before + 1);
            await().during(Duration.ofMillis(500)).until(() -> a.view().revision() == before + 1);
        }
    }

    @Test
    void aRestoredOnlyLeaderMustTakeOverToLeadAgain() throws IOException {
        try (TestGroup hosts = new TestGroup(data, "b")) {
            GroupHost a = hosts.get("a");
            Map<String, byte[]> backup = a.group().backup();
            a.stop();

            a.restore(backup);

            assertThat(a.view().cannotChange(Instant.now()).map(Reason::refusal))
                    .hasValue(Refusal.LEADER_RESTORED);
            Takeover takeover = hosts.takeOver(a);
            hosts.follow(hosts.get("b"), takeover, a);
            a.write("three");
            TestGroup.awaitSame(hosts.get("b"), a);
            assertThat(a.view().generation()).isEqualTo(2);
            assertThat(a.texts()).containsExactlyInAnyOrder("one", "two", "three");
        }
    }

    @Test
    void aRestoredOnlyLeaderFindsTheCurrentLeaders() throws IOException {
        try (TestGroup hosts = new TestGroup(data, "b", "c")) {
            GroupHost a = hosts.get("a");
            GroupHost b = hosts.get("b");
            Map<String, byte[]> backup = a.group().backup();
            a.letVote(a, b, hosts.get("c"));
            a.stop();
            b.writeWithRetry("three");

            a.restore(backup);

            TestGroup.awaitSame(a, b);
            assertThat(a.group().isRestoring()).isTrue();
        }
    }

    @Test
    void aRestoredStandaloneHostRecoversAutomatically() throws IOException {
        try (TestGroup hosts = new TestGroup(data)) {
            GroupHost a = hosts.get("a");
            Map<String, byte[]> backup = a.group().backup();
            String group = a.view().id();
            a.write("lost");
            a.stop();

            a.restore(backup);

            a.writeWithRetry("three");
            assertThat(a.view().generation()).isEqualTo(2);
            assertThat(a.texts()).containsExactlyInAnyOrder("one", "two", "three");
            assertThat(a.group()
                            .membershipStatus(new TestIdentity().id(), group)
                            .state())
                    .as("the status of a host that was linked after the backup")
                    .isEqualTo(MembershipStatus.State.OTHER_GROUP);
        }
    }
}
