package org.bowline.monitoring.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.update.RolloutView;
import org.bowline.api.update.UpdatesView;
import org.bowline.spi.monitoring.SiteCheck;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.TestHost;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AlertSenderTest {
    private static final Duration DELAY = Duration.ofSeconds(10);

    private final MemoryGroup.World world = new MemoryGroup.World();
    private final MemoryPresence.Board board = new MemoryPresence.Board();
    private final List<Machine> running = new ArrayList<>();
    private final List<AlertMessage> received = new ArrayList<>();

    @TempDir
    private Path folder;

    private Machine leader;
    private Machine first;
    private Machine second;
    private long nanos;
    private int attempts;
    private Optional<List<HostRow>> hosts = Optional.of(List.of());
    private Optional<RolloutView> rollout = Optional.empty();
    private Optional<List<SiteCheck.Finding>> site = Optional.empty();

    private final class Machine implements AlertReceiver {
        final HostId id;
        final MemoryGroup group;
        final MemoryAudit audit;
        final MemoryPresence presence;
        AlertSender sender;
        boolean cutOff;

        Machine(String name) throws IOException {
            id = new HostId(name.repeat(HostId.LENGTH));
            Member member = new Member(id, "key", TestHost.linkableFacts(name), 0);
            group = new MemoryGroup(world, member);
            audit = new MemoryAudit(id);
            presence = new MemoryPresence(board, id, "boot");
            if (!running.isEmpty()) {
                leader.group.commit(Commit.of(Actor.SYSTEM, new Change.Admit(member)));
                group.follow(leader.group.invitation(id));
            }
            running.add(this);
            restart();
        }

        void restart() {
            sender = new AlertSender(group, presence, audit, folder.resolve(id.value()), () -> nanos);
        }

        @Override
        public String name() {
            return "webhook";
        }

        @Override
        public void deliver(AlertMessage message) throws IOException {
            attempts++;
            if (cutOff) {
                throw new IOException("no route");
            }
            received.add(message);
        }
    }

    @BeforeEach
    void link() throws IOException {
        leader = new Machine("a");
        first = new Machine("b");
        second = new Machine("c");
    }

    /** Advances the clock, and returns the messages sent during that time, along with their senders. */
    private List<String> after(int seconds) {
        received.clear();
        UpdatesView updates = new UpdatesView(
                Map.of(), List.of(), rollout, List.of(), Optional.empty(), Optional.empty(), List.of(), List.of());
        for (int i = 0; i < seconds; i++) {
            nanos += TimeUnit.SECONDS.toNanos(1);
            running.forEach(machine -> machine.sender.round(
                    List.of(machine), DELAY, () -> AlertConditions.ofLeader(hosts, Optional.of(updates), site)));
        }
        return received.stream()
                .map(message -> message.host() + ": " + message.text())
                .toList();
    }

    private void secondIs(String health, String content) {
        hosts = Optional.of(List.of(new HostRow(
                second.id,
                "c",
                List.of(),
                5080,
                false,
                Optional.empty(),
                HostRow.Status.READY,
                new HostRow.Cell(content, 0, "", ""),
                new HostRow.Cell(health, 0, "", ""),
                "0.1.0",
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty())));
    }

    private void loseLeader(boolean lost) {
        board.reachable(leader.id, !lost);
        running.remove(leader);
        running.forEach(machine -> machine.group.loseLeader(Optional.of(DELAY).filter(since -> lost)));
    }

    @Test
    void theLeaderSendsOnlyPersistentProblemsAndOnlyOnce() {
        secondIs("unreachable", "synced");
        assertThat(after(8)).isEmpty();
        secondIs("healthy", "syncing");
        assertThat(after(30)).isEmpty();

        secondIs("unhealthy", "not-synced");

        assertThat(after(100)).containsExactly("a: c is unhealthy\nc cannot sync its content");
    }

    @Test
    void anUnreachableHostOrUnavailableModuleDoesNotResolveAnAlert() {
        secondIs("unhealthy", "synced");
        after(20);

        secondIs("unreachable", "synced");
        assertThat(after(20)).containsExactly("a: c is unreachable");
        hosts = Optional.empty();
        assertThat(after(20)).isEmpty();
        secondIs("healthy", "synced");
        assertThat(after(20)).containsExactly("a: Resolved: c is unhealthy\nResolved: c is unreachable");
    }

    @Test
    void aNewLeaderResolvesAlertsWithoutRepeatingThem() throws IOException {
        leader.group.setDesiredVoters(Set.of(leader.id, first.id));
        secondIs("unreachable", "synced");
        after(20);

        leader.group.setOffline(true);

        assertThat(after(20)).isEmpty();
        secondIs("healthy", "synced");
        assertThat(after(20)).containsExactly("b: Resolved: c is unreachable");
    }

    private void shopIs(String reason, boolean outage) {
        site = Optional.of(List.of(new SiteCheck.Finding("application/shop", new Reason(reason, ""), "/shop", outage)));
    }

    @Test
    void aPersistentOutageRaisesOneAlertEvenIfItsReasonChanges() {
        shopIs("restarting", true);
        assertThat(after(8)).isEmpty();
        shopIs("one replica is missing", false);
        assertThat(after(30)).isEmpty();

        shopIs("starting", true);
        assertThat(after(8)).isEmpty();
        shopIs("c is unreachable", true);
        assertThat(after(8)).containsExactly("a: Outage of application/shop: c is unreachable");
        shopIs("crashing", true);
        assertThat(after(30)).isEmpty();
        site = Optional.empty();
        assertThat(after(30)).isEmpty();
        site = Optional.of(List.of());
        assertThat(after(30)).containsExactly("a: Resolved: Outage of application/shop");
    }

    @Test
    void theNextLeaderReportsAnOutageCausedByTheLossOfTheSender() throws IOException {
        leader.group.setDesiredVoters(Set.of(leader.id, first.id, second.id));
        after(5);

        leader.group.setOffline(true);
        running.remove(leader);
        shopIs("a is unreachable", true);

        assertThat(after(100)).singleElement().asString().matches("[bc]: Outage of application/shop: a is unreachable");
    }

    @Test
    void aStoppedRolloutRaisesAnAlertButAPausedOneDoesNot() {
        rollout = rollout(RolloutView.State.STOPPED);
        assertThat(after(20)).containsExactly("a: The rollout of bowline 2 has failed: why");

        rollout = rollout(RolloutView.State.PAUSED);
        assertThat(after(20)).containsExactly("a: Resolved: The rollout of bowline 2 has failed");
    }

    private static Optional<RolloutView> rollout(RolloutView.State state) {
        return Optional.of(new RolloutView(
                "r", Optional.empty(), "bowline 2", state, Optional.of("why"), Actor.SYSTEM, Instant.EPOCH, List.of()));
    }

    @Test
    void aFailedDeliveryIsRetriedWithBackoffAndAuditedOnce() {
        secondIs("unreachable", "synced");
        leader.cutOff = true;
        after(80);
        leader.cutOff = false;

        assertThat(attempts).isEqualTo(6);
        assertThat(after(300)).containsExactly("a: c is unreachable");
        assertThat(leader.audit.events())
                .extracting(AuditEvent::outcome)
                .containsExactly(AuditEvent.Outcome.FAILED, AuditEvent.Outcome.DONE);
    }

    @Test
    void oneFollowerReportsALostLeaderAndResolvesItAfterARestart() {
        loseLeader(true);
        assertThat(after(100)).containsExactly("b: The group has no leader: b cannot reach a leader");

        first.restart();
        assertThat(after(100)).isEmpty();
        loseLeader(false);
        assertThat(after(100)).containsExactly("b: Resolved: The group has no leader");
    }

    @Test
    void theNextFollowerReportsALostLeaderIfTheFirstCannot() {
        first.cutOff = true;
        loseLeader(true);
        assertThat(after(30)).containsExactly("c: The group has no leader: c cannot reach a leader");

        first.cutOff = false;
        assertThat(after(400)).isEmpty();
    }

    @Test
    void anAlertThatCannotBeStoredIsNotRepeated() throws IOException {
        Files.writeString(folder.resolve(first.id.value()), "a file in place of the folder");
        loseLeader(true);

        assertThat(after(100)).hasSize(1);
    }
}
