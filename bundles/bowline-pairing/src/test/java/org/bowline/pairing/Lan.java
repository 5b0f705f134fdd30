package org.bowline.pairing;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.bowline.api.identity.Endpoint;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;

/** A simulated network of hosts whose clocks advance only under the test's control. */
public final class Lan implements Closeable {
    final LoopbackNetwork network = new LoopbackNetwork();
    final MemoryGroup.World world = new MemoryGroup.World();
    final MemoryPresence.Board board = new MemoryPresence.Board();
    private final Path data;
    private final List<TestAgent> agents = new ArrayList<>();

    Lan(Path data) {
        this.data = data;
    }

    /** Creates a standalone host with the given name. */
    TestAgent host(String name) throws IOException {
        Endpoint at = network.reserve();
        return add(new TestAgent(this, name, data.resolve(name), at, List.of(at)));
    }

    /** Creates a host that advertises the given addresses. */
    TestAgent hostAt(String name, List<String> addresses) throws IOException {
        Endpoint at = network.reserve();
        List<Endpoint> all = addresses.stream()
                .map(ip -> new Endpoint(at.transport(), ip, at.port()))
                .toList();
        return add(new TestAgent(this, name, data.resolve(name), at, all));
    }

    /** Creates a host that cannot be reached at its advertised addresses. */
    TestAgent hostBehindFirewall(String name) throws IOException {
        return add(new TestAgent(
                this, name, data.resolve(name), network.reserve(), List.of(network.reserve(), network.reserve())));
    }

    private TestAgent add(TestAgent agent) {
        agents.add(agent);
        return agent;
    }

    @Override
    public void close() throws IOException {
        for (TestAgent agent : agents) {
            agent.close();
        }
    }

    /** A wall clock and a monotonic clock that the test controls. */
    public static final class Time extends Clock {
        private final AtomicLong nanos = new AtomicLong(1_000_000_000_000L);
        private volatile Instant wall = Instant.parse("2026-11-24T12:00:00Z");

        /** Advances both clocks. */
        public void pass(long seconds) {
            passNanos(seconds * 1_000_000_000L);
        }

        void passNanos(long passed) {
            nanos.addAndGet(passed);
            wall = wall.plusNanos(passed);
        }

        /** Shifts only the wall clock. */
        void setWall(long secondsForward) {
            wall = wall.plusSeconds(secondsForward);
        }

        public long nanos() {
            return nanos.get();
        }

        @Override
        public Instant instant() {
            return wall;
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    }
}
