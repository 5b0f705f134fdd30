package org.bowline.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.group.FeedState;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.testkit.MemoryAudit;
import org.bowline.time.TimeSource.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosts are named by one letter. Their clocks are frozen, and are given in ms relative to the correct time. */
class ClockSynchroniserTest {
    private static final Instant NOW = Instant.parse("2026-06-01T00:00:00Z");
    private static final long YEARS = 3 * 365 * 86_400_000L;

    private final Map<HostId, Machine> running = new LinkedHashMap<>();
    private String leaders = "abc";

    @TempDir
    private Path base;

    /** A running host. Its {@code date} program records the steps, which are added to its clock. */
    private final class Machine {
        final HostId id;
        final Path root;
        final HostClock clock;
        final List<Long> slews = new ArrayList<>();
        long start;

        Machine(char name, long start) throws IOException {
            this.start = start;
            id = id(name);
            root = base.resolve("" + name);
            install("bin/date", "echo \"${3% seconds}\" >>\"$0.steps\"");
            Files.writeString(root.resolve("bin/date.steps"), "");
            clock = new HostClock(root, root, () -> NOW.plusMillis(error()), slews::add);
            clock.save();
            running.put(id, this);
        }

        void install(String program, String line) throws IOException {
            Path file = root.resolve(program);
            Files.createDirectories(file.getParent());
            Files.writeString(file, "#!/bin/sh\n" + line + "\n");
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        }

        List<Long> steps() {
            try {
                return Files.readAllLines(root.resolve("bin/date.steps")).stream()
                        .map(seconds ->
                                new BigDecimal(seconds).movePointRight(3).longValueExact())
                        .toList();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        long error() {
            return start + steps().stream().mapToLong(step -> step).sum();
        }

        Kind synchronise() throws IOException {
            Set<HostId> voters = leaders.chars().mapToObj(c -> id((char) c)).collect(Collectors.toSet());
            GroupView view = new GroupView(
                    "group",
                    1,
                    id,
                    voters.contains(id),
                    Optional.empty(),
                    voters,
                    List.of(),
                    1,
                    FeedState.NONE,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Set.of());
            TimeSource source = new ClockSynchroniser(clock, this::measure, new MemoryAudit(id))
                    .synchronise(view, running.keySet());
            clock.save();
            return source.kind();
        }

        private Optional<Sample> measure(HostId other) {
            HostClock.Reading reading = running.get(other).clock.read();
            return Optional.of(new Sample(other, reading.time() - clock.millis(), reading.ntp(), reading.lost()));
        }
    }

    private static HostId id(char name) {
        return new HostId(("" + name).repeat(HostId.LENGTH));
    }

    private void synchronise(String order) throws IOException {
        for (char name : order.toCharArray()) {
            running.get(id(name)).synchronise();
        }
    }

    private List<Long> errors() {
        return running.values().stream().map(Machine::error).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"abcd", "dcba", "cadb"})
    void allClocksReachTheMedianOfTheLeadersWithOneStep(String order) throws IOException {
        new Machine('a', -YEARS);
        new Machine('b', 0);
        new Machine('c', YEARS);
        new Machine('d', 2 * YEARS);

        synchronise(order + order);

        assertThat(errors()).containsOnly(0L);
        assertThat(running.values()).extracting(host -> host.steps().size()).containsExactly(1, 0, 1, 1);
    }

    @Test
    void smallOffsetsCauseNoStep() throws IOException {
        new Machine('a', 0);
        new Machine('b', 0);
        new Machine('c', 2000);
        new Machine('d', -2000);

        synchronise("abcd");

        assertThat(running.values()).flatExtracting(Machine::steps).isEmpty();
    }

    @Test
    void aMinorityOfLeadersIsIgnoredAndTheLaterOfTwoIsUsed() throws IOException {
        new Machine('a', -YEARS);
        assertThat(new Machine('d', 0).synchronise()).isEqualTo(Kind.OWN_CLOCK);

        new Machine('b', 0);
        synchronise("dba");

        assertThat(errors()).containsOnly(0L);
        assertThat(running.get(id('d')).steps()).isEmpty();
    }

    @Test
    void twoLeadersThatLostTheirTimeFollowTheThird() throws IOException {
        new Machine('a', 0);
        new Machine('b', 0);
        new Machine('a', -YEARS);
        new Machine('b', -YEARS);
        new Machine('c', 0);

        synchronise("cab");

        assertThat(errors()).containsOnly(0L);
    }

    @Test
    void theOnlyLeaderIsCorrectedByAFollowerThatStartsLater() throws IOException {
        leaders = "a";
        new Machine('a', -60_000);
        Machine leader = new Machine('a', -YEARS);
        assertThat(leader.synchronise()).isEqualTo(Kind.OWN_CLOCK);
        Machine follower = new Machine('b', 0);
        new Machine('c', -2 * YEARS);

        synchronise("bcabc");

        assertThat(errors()).containsOnly(0L);
        assertThat(follower.steps()).isEmpty();
        assertThat(leader.synchronise()).isEqualTo(Kind.LEADERS);
    }

    @Test
    void oneFollowerCannotMoveALeaderThatLostItsTimeFarIntoTheFuture() throws IOException {
        leaders = "a";
        new Machine('a', -60_000);
        Machine leader = new Machine('a', -YEARS);
        Machine stolen = new Machine('b', 100 * YEARS);
        leader.synchronise();
        assertThat(leader.steps()).isEmpty();

        stolen.start = YEARS;
        new Machine('c', 0);
        synchronise("abc");

        assertThat(errors()).containsOnly(0L);
    }

    @Test
    void followersFollowALeaderWhoseClockIsSetBackDeliberately() throws IOException {
        leaders = "a";
        Machine leader = new Machine('a', YEARS);
        new Machine('b', YEARS);

        leader.start = 0;
        synchronise("ab");
        new Machine('a', 0);
        new Machine('c', YEARS);
        synchronise("abc");

        assertThat(errors()).containsOnly(0L);
    }

    @Test
    void aClockThatNtpSynchronisesIsNeverSetAndOutranksTheOtherLeaders() throws IOException {
        new Machine('a', 0).install("usr/bin/timedatectl", "echo yes");
        new Machine('b', YEARS).install("usr/bin/timedatectl", "echo no");
        new Machine('c', YEARS);

        assertThat(running.get(id('a')).synchronise()).isEqualTo(Kind.NTP);
        synchronise("bc");

        assertThat(errors()).containsOnly(0L);
    }

    @Test
    void aFailedStepIsReported() throws IOException {
        leaders = "a";
        new Machine('a', 0);
        Machine follower = new Machine('b', YEARS);
        follower.install("bin/date", "echo Operation not permitted; exit 1");

        assertThatIOException().isThrownBy(follower::synchronise).withMessageContaining("not permitted");
    }

    @Test
    void anOffsetOfSecondsIsSlewedUntilTheClocksAgree() throws IOException {
        leaders = "a";
        new Machine('a', 0);
        Machine follower = new Machine('b', 5000);

        for (long error : List.of(5000, 1000, 100, 1000)) {
            follower.start = error;
            follower.synchronise();
        }

        assertThat(follower.slews).containsExactly(-5000L, -1000L, 0L);
        assertThat(follower.steps()).isEmpty();
    }

    @Test
    void aStepEndsTheSlew() throws IOException {
        leaders = "a";
        new Machine('a', 0);
        Machine follower = new Machine('b', -10_000);
        follower.synchronise();

        follower.start = -10_001;
        follower.synchronise();

        assertThat(follower.slews).containsExactly(10_000L, 0L);
        assertThat(follower.steps()).containsExactly(10_001L);
    }
}
