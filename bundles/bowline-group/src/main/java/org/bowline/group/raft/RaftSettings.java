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

/** Ratis tuned for small entries, few of them, and little memory. */
final class RaftSettings {
    /** The most that one request carries, and so the limit for one entry of the log. */
    static final SizeInBytes LARGEST_BATCH = SizeInBytes.valueOf("640KB");

    private static final long SNAPSHOT_EVERY = 2000; // entries

    private static final int LEAST_SPACE = 1 << 20; // bytes, as for the largest entry

    private static final Duration LEAST_STEP_DOWN = Duration.ofSeconds(5);

    private RaftSettings() {}

    /**
     * On a full disk Ratis gives up its log and its elections until it is started again. What is free for whom only a
     * try tells: disks keep space for root, and users have quotas.
     */
    static void requireSpace(Path directory) throws IOException {
        Files.createDirectories(directory);
        Path tried = directory.resolveSibling("space");
        try {
            Files.write(tried, new byte[LEAST_SPACE]);
        } finally {
            Files.deleteIfExists(tried);
        }
    }

    /**
     * @param election the shortest silence of the leader before another is elected
     * @param alone the only voter need not wait for others before it leads
     */
    static RaftProperties of(Path directory, Duration election, boolean alone) {
        RaftProperties p = new RaftProperties();
        p.set(RaftConfigKeys.Rpc.TYPE_KEY, PeersRpcType.class.getName());
        RaftServerConfigKeys.setStorageDir(p, List.of(directory.toFile()));
        // a suspended host must not close its own server
        RaftServerConfigKeys.setCloseThreshold(p, time(Duration.ofDays(3650)));
        RaftServerConfigKeys.setSleepDeviationThreshold(p, time(Duration.ofSeconds(3)));
        LeaderElection.setLeaderStepDownWaitTime(p, time(steppingDown(election)));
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
     * How long a leader without a majority waits before it steps down, while a change waits for 10 s. After a pause of
     * the JVM that was longer it leads no more.
     */
    private static Duration steppingDown(Duration election) {
        Duration twice = election.multipliedBy(2);
        return twice.compareTo(LEAST_STEP_DOWN) > 0 ? twice : LEAST_STEP_DOWN;
    }

    private static void setLog(RaftProperties p) {
        Log.setSegmentSizeMax(p, SizeInBytes.valueOf("1MB"));
        Log.setPreallocatedSize(p, SizeInBytes.valueOf("64KB"));
        // holds the largest entry and its envelope
        Log.setWriteBufferSize(p, SizeInBytes.valueOf("704KB"));
        Log.setSegmentCacheNumMax(p, 2);
        Log.setSegmentCacheSizeMax(p, SizeInBytes.valueOf("4MB"));
        Log.setQueueByteLimit(p, SizeInBytes.valueOf("8MB"));
        Log.setPurgeUptoSnapshotIndex(p, true);
        Log.setPurgeGap(p, 1);
        // The log reaches back to the previous snapshot, so that both can replace a damaged newest one.
        Log.setPurgePreservationLogNum(p, SNAPSHOT_EVERY + SNAPSHOT_EVERY / 4);
        Log.Appender.setBufferByteLimit(p, LARGEST_BATCH);
        Log.Appender.setSnapshotChunkSizeMax(p, SizeInBytes.valueOf("1MB"));
        RaftServerConfigKeys.Write.setByteLimit(p, SizeInBytes.valueOf("16MB"));
    }

    private static TimeDuration time(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
