package org.bowline.group.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.LeaderElection;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.RaftServerConfigKeys.Snapshot;
import org.apache.ratis.server.RaftServerConfigKeys.ThreadPool;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Ratis settings tuned for small, infrequent entries and low memory use. */
final class RaftSettings {
    /** The maximum size of one request, which also limits the size of a log entry. */
    static final SizeInBytes MAX_BATCH_SIZE = SizeInBytes.valueOf("640KB");

    private static final long SNAPSHOT_EVERY = 2000; // entries

    private static final int MIN_FREE_SPACE = 1 << 20; // bytes; enough for the largest entry

    private static final Duration MIN_STEP_DOWN = Duration.ofSeconds(5);

    private RaftSettings() {}

    /**
     * Checks for free space, because a full disk stops Ratis from logging and voting until it is restarted. A test
     * write is the only reliable check, since file systems reserve space for root and users may have quotas.
     */
    static void requireSpace(Path directory) throws IOException {
        Files.createDirectories(directory);
        Path probe = directory.resolveSibling("space");
        try {
            Files.write(probe, new byte[MIN_FREE_SPACE]);
        } finally {
            Files.deleteIfExists(probe);
        }
    }

    /**
     * @param election the minimum election timeout
     * @param alone whether this host is the only voter and can therefore lead immediately
     */
    static RaftProperties of(Path directory, Duration election, boolean alone) {
        RaftProperties p = new RaftProperties();
        p.set(RaftConfigKeys.Rpc.TYPE_KEY, PeersRpcType.class.getName());
        RaftServerConfigKeys.setStorageDir(p, List.of(directory.toFile()));
        // Prevent Ratis from shutting down the server after the host has been suspended.
        RaftServerConfigKeys.setCloseThreshold(p, time(Duration.ofDays(3650)));
        RaftServerConfigKeys.setSleepDeviationThreshold(p, time(Duration.ofSeconds(3)));
        LeaderElection.setLeaderStepDownWaitTime(p, time(stepDownTimeout(election)));
        Rpc.setTimeoutMin(p, time(election));
        Rpc.setTimeoutMax(p, time(election.multipliedBy(15).dividedBy(8)));
        if (alone) {
            Rpc.setFirstElectionTimeoutMin(p, time(Duration.ofMillis(5)));
            Rpc.setFirstElectionTimeoutMax(p, time(Duration.ofMillis(10)));
        }
        Rpc.setRequestTimeout(p, time(Duration.ofSeconds(3)));
        setLog(p);
        Snapshot.setAutoTriggerEnabled(p, true);
        Snapshot.setAutoTriggerThreshold(p, SNAPSHOT_EVERY);
        Snapshot.setCreationGap(p, 1);
        Snapshot.setRetentionFileNum(p, 2);
        ThreadPool.setProxyCached(p, true);
        ThreadPool.setProxySize(p, 2);
        ThreadPool.setServerCached(p, true);
        ThreadPool.setServerSize(p, 4);
        ThreadPool.setClientCached(p, true);
        ThreadPool.setClientSize(p, 2);
        return p;
    }

    /**
     * Returns how long a leader without a quorum waits before it steps down (for comparison, commits time out after 10
     * s). A JVM pause longer than this also makes the leader step down.
     */
    private static Duration stepDownTimeout(Duration election) {
        Duration twice = election.multipliedBy(2);
        return twice.compareTo(MIN_STEP_DOWN) > 0 ? twice : MIN_STEP_DOWN;
    }

    private static void setLog(RaftProperties p) {
        Log.setSegmentSizeMax(p, SizeInBytes.valueOf("1MB"));
        Log.setPreallocatedSize(p, SizeInBytes.valueOf("64KB"));
        // The buffer must hold the largest entry and its envelope.
        Log.setWriteBufferSize(p, SizeInBytes.valueOf("704KB"));
        Log.setSegmentCacheNumMax(p, 2);
        Log.setSegmentCacheSizeMax(p, SizeInBytes.valueOf("4MB"));
        Log.setQueueByteLimit(p, SizeInBytes.valueOf("8MB"));
        Log.setPurgeUptoSnapshotIndex(p, true);
        Log.setPurgeGap(p, 1);
        // Keep all entries since the previous snapshot, so that the newest snapshot can be rebuilt if it is damaged.
        Log.setPurgePreservationLogNum(p, SNAPSHOT_EVERY + SNAPSHOT_EVERY / 4);
        Log.Appender.setBufferByteLimit(p, MAX_BATCH_SIZE);
        Log.Appender.setSnapshotChunkSizeMax(p, SizeInBytes.valueOf("1MB"));
        RaftServerConfigKeys.Write.setByteLimit(p, SizeInBytes.valueOf("16MB"));
    }

    private static TimeDuration time(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
