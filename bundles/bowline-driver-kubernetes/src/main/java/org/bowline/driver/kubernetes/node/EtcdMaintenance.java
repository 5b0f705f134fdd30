package org.bowline.driver.kubernetes.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.client.Etcd;
import org.bowline.spi.shell.CommandOutput;

/**
 * Keeps etcd's databases small, and clears the alarm of a full one. Only the node with etcd's leader acts, and it
 * defragments one member at a time, because a member serves no requests during that.
 *
 * <p>{@link #run} must not be called concurrently. Both methods can block for minutes.
 */
public final class EtcdMaintenance {
    /** The time for one step. It allows for a database of etcd's largest recommended size on a slow disk. */
    public static final Duration TIMEOUT = Duration.ofMinutes(15);

    private static final long MIN_FREED = 100L << 20; // bytes; less is not worth an interruption
    private static final long RESERVE = 128L << 20; // bytes; etcd exits if it cannot write its log
    private static final String FULL = "NOSPACE";

    /** The members of etcd. */
    public interface Members {
        /** Returns whether all control-plane nodes serve the API. */
        boolean allWork();

        /** Returns the other nodes whose members are part of the quorum. */
        List<Peer> others();

        /** Calls {@link EtcdMaintenance#defragment} on another node. */
        void defragment(Peer node, boolean full) throws IOException;
    }

    private final Etcd etcd;
    private final Path data;
    private final Repairs repairs;

    /** @param data a directory on the disk of the database */
    EtcdMaintenance(Etcd etcd, Path data, Repairs repairs) {
        this.etcd = etcd;
        this.data = data;
        this.repairs = repairs;
    }

    /** Does what is due. Stops at the first member that fails, because that member may still be busy. */
    public void run(Members members) throws IOException {
        Etcd.Usage usage = etcd.usage();
        if (!usage.leader()) {
            return;
        }
        List<Etcd.Alarm> alarms = etcd.alarms().stream()
                .filter(alarm -> alarm.type().equals(FULL))
                .toList();
        if (alarms.isEmpty()) {
            defragmentAll(members, false);
        } else if (repairs.tryBegin("etcd alarm")) {
            clear(alarms, usage, members);
        }
    }

    /** Also clears the alarm if no space can be freed, because the quota may have been raised. Otherwise it returns. */
    private void clear(List<Etcd.Alarm> alarms, Etcd.Usage usage, Members members) throws IOException {
        try {
            etcd.compact(usage.revision(), TIMEOUT);
            defragmentAll(members, true);
        } catch (IOException e) {
            IOException failure = new IOException("Cannot free space in etcd: " + e.getMessage(), e);
            repairs.recordFailure("etcd", failure);
            throw failure;
        } finally {
            for (Etcd.Alarm alarm : alarms) {
                etcd.disarm(alarm);
            }
        }
        repairs.record("etcd", "Compacted and defragmented etcd, and cleared the alarm that its database was full");
    }

    /** A full etcd accepts no changes anyway, so only then may a member be interrupted while another is down. */
    private void defragmentAll(Members members, boolean full) throws IOException {
        for (Peer node : members.others()) {
            if (full || members.allWork()) {
                members.defragment(node, full);
            }
        }
        if (full || members.allWork()) {
            defragment(full);
        }
    }

    /** Defragments this node's member if etcd is full, or if at least half of a large database is free. */
    public void defragment(boolean full) throws IOException {
        Etcd.Usage before = etcd.usage();
        if (!full && !isFragmented(before)) {
            return;
        }
        long needed = before.usedBytes() + RESERVE;
        if (Files.getFileStore(data).getUsableSpace() < needed) {
            throw new IOException(
                    "%s needs %s of free space to defragment etcd".formatted(data, CommandOutput.size(needed)));
        }
        etcd.defragment(TIMEOUT);
        String sizes = CommandOutput.size(before.bytes()) + " to "
                + CommandOutput.size(etcd.usage().bytes());
        repairs.record("etcd", "Defragmented this node's etcd database from " + sizes);
    }

    static boolean isFragmented(Etcd.Usage usage) {
        long free = usage.bytes() - usage.usedBytes();
        return free >= MIN_FREED && free >= usage.usedBytes();
    }
}
