package org.bowline.group;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.group.GroupReport;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.base.file.StateFile;
import org.bowline.group.state.GroupState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents a host that was restored from a backup from voting under its old voter identity. It has lost its votes and
 * its log, so it cannot uphold the Raft safety guarantees. This applies to any restored host, as it may have become a
 * voter after its backup was taken. A voter with a damaged Raft directory rejoins in the same way.
 *
 * <ol>
 *   <li>The host starts as a follower with the file {@code group/restored}, and reports a random request id.
 *   <li>The Raft leader removes it from the voters, and then commits a confirmation with that id.
 *   <li>The host sees the confirmation and deletes the file. If it should vote, it is added as a new voter.
 * </ol>
 *
 * <p>If the host takes over instead, it votes in a new group and needs no confirmation.
 */
final class RestoredHosts {
    /** The name of both the marker file in {@code group/} and the presence key. */
    static final String NAME = GroupReport.RESTORED;

    private static final Logger LOG = LoggerFactory.getLogger(RestoredHosts.class);

    private static final Duration QUERY_ALL_TIMEOUT = Duration.ofSeconds(5); // well below the takeover timeout

    private final HostId self;
    private final Presence presence;
    private final VoterSlice voters;
    private final Path file;
    private volatile boolean waiting; // written by the reconciler thread
    private volatile boolean rejoining; // confirmed, but not yet added as a voter
    private volatile String request = CurrentGroup.newId(); // random, so that an earlier confirmation cannot match

    /** @param directory the {@code group/} directory */
    RestoredHosts(HostId self, Presence presence, VoterSlice voters, Path directory) {
        this.self = self;
        this.presence = presence;
        this.voters = voters;
        this.file = directory.resolve(NAME);
        this.waiting = !Files.notExists(file); // if the file cannot be checked, assume that it exists
    }

    /** Records on disk that this host has lost its votes or its log. */
    void begin() throws IOException {
        new StateFile(file).write(new byte[0]);
        request = CurrentGroup.newId();
        waiting = true;
    }

    /** Whether this host was restored and is waiting for the group's confirmation. Thread-safe. */
    boolean isWaiting() {
        return waiting;
    }

    /** Whether this host is waiting either for confirmation or to be added back as a voter. Thread-safe. */
    boolean isRecovering() {
        return waiting || rejoining;
    }

    /**
     * Returns the hosts to request the feed from. The voter list in a backup may be out of date or contain only this
     * host, so a restored host tries all members if it cannot reach any listed voter. Thread-safe.
     */
    Set<HostId> feedSources(Membership now) {
        boolean asksAll = waiting
                && now.leaderLost()
                        .filter(lost -> lost.compareTo(QUERY_ALL_TIMEOUT) > 0)
                        .isPresent();
        return asksAll ? now.state().memberList().stream().map(Member::id).collect(Collectors.toSet()) : now.voters();
    }

    /** Whether this host was restored and must not start a voter yet. Called by the reconciler thread. */
    boolean mustWait(Membership now) throws IOException {
        if (waiting) {
            if (!now.votes() && !voters.isRestoreConfirmed(now.state(), self, request)) {
                presence.publish(NAME, request.getBytes(StandardCharsets.US_ASCII));
                return true;
            }
            new StateFile(file).delete();
            rejoining = true;
            waiting = false;
        }
        if (rejoining && (now.votes() || !voters.isDesired(now.state(), self))) {
            presence.publish(NAME, new byte[0]);
            rejoining = false;
            LOG.info("This host has rejoined its group after a restore");
        }
        return false;
    }

    /** Returns the members that are waiting for confirmation, with their request ids. Thread-safe. */
    Map<HostId, String> unconfirmed(GroupState state) {
        Map<HostId, String> hosts = new HashMap<>();
        presence.reports()
                .forEach((host, report) -> report.text(NAME)
                        .filter(id ->
                                !host.equals(self) && state.has(host) && !voters.isRestoreConfirmed(state, host, id))
                        .ifPresent(id -> hosts.put(host, id)));
        return hosts;
    }
}
