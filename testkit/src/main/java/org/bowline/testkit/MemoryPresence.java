package org.bowline.testkit;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bowline.api.Subscription;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;

/** In-memory presence. Hosts on the same {@link Board} see each other's status immediately. */
public final class MemoryPresence implements Presence {
    /** The status shared by the hosts of one test. */
    public static final class Board {
        private final Map<HostId, PresenceReport> reports = new ConcurrentHashMap<>();
        private final List<Runnable> watchers = new CopyOnWriteArrayList<>();

        /** Sets the time since the host's last message, until it publishes a value. */
        public void silentFor(HostId host, Duration age) {
            reports.computeIfPresent(
                    host, (id, was) -> new PresenceReport(was.bootId(), was.values(), age, was.reachable()));
        }

        /** Marks the given host as reachable or unreachable. */
        public void reachable(HostId host, boolean reachable) {
            reports.computeIfPresent(
                    host, (id, was) -> new PresenceReport(was.bootId(), was.values(), was.age(), reachable));
            watchers.forEach(Runnable::run);
        }
    }

    private final Board board;
    private final HostId self;
    private final String bootId;
    private volatile Set<HostId> dialTargets = Set.of();
    private volatile Set<HostId> leaders = Set.of();
    private volatile boolean isDetector;
    private volatile boolean withdrawn;

    public MemoryPresence(Board board, HostId self, String bootId) {
        this.board = board;
        this.self = self;
        this.bootId = bootId;
        board.reports.put(self, new PresenceReport(bootId, Map.of(), Duration.ZERO, true));
    }

    @Override
    public void publish(String key, byte[] value) {
        if (value.length > MAX_VALUE) {
            throw new IllegalArgumentException(key + " of " + value.length + " bytes");
        }
        PresenceReport before = board.reports.get(self);
        if (before != null && isPublished(before, key, value)) {
            return;
        }
        board.reports.compute(self, (id, was) -> {
            Map<String, byte[]> values = new HashMap<>(was == null ? Map.of() : was.values());
            if (value.length == 0) {
                values.remove(key);
            } else {
                values.put(key, value);
            }
            return new PresenceReport(bootId, values, Duration.ZERO, true);
        });
        board.watchers.forEach(Runnable::run);
    }

    private static boolean isPublished(PresenceReport before, String key, byte[] value) {
        return Arrays.equals(before.values().getOrDefault(key, new byte[0]), value);
    }

    @Override
    public Map<HostId, PresenceReport> reports() {
        return new TreeMap<>(board.reports);
    }

    @Override
    public void configurePeers(Set<HostId> nextDial, Set<HostId> nextLeaders, boolean nextDecides) {
        dialTargets = Set.copyOf(nextDial);
        leaders = Set.copyOf(nextLeaders);
        isDetector = nextDecides;
    }

    @Override
    public boolean isReplaced() {
        return withdrawn;
    }

    @Override
    public void withdraw() {
        withdrawn = true;
    }

    /** Returns the hosts to connect to, as last configured by the group. */
    public Set<HostId> dialTargets() {
        return dialTargets;
    }

    /** Returns the hosts that may report on other hosts, as last configured by the group. */
    public Set<HostId> leaders() {
        return leaders;
    }

    /** Returns whether this host acts as a failure detector, as last configured by the group. */
    public boolean isDetector() {
        return isDetector;
    }

    @Override
    public Subscription watch(Runnable changed) {
        board.watchers.add(changed);
        return () -> board.watchers.remove(changed);
    }
}
