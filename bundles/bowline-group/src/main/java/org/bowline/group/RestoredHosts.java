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
 * Keeps a host that was restored from a backup from voting as the voter that it once was. It has forgotten its votes
 * and its log, so Raft would count on promises that it cannot keep. That holds for each restored host: it may have
 * become a voter after its backup was made. A voter whose Raft directory was damaged takes the same way back.
 *
 * <ol>
 *   <li>It starts as a follower, with the file {@code group/restored}, and reports a random request id in presence.
 *   <li>The Raft leader removes it from the voters, and then confirms that in the log, with that id.
 *   <li>It reads that, and deletes the file. If it is wanted as a voter, it is added like any new one.
 * </ol>
 *
 * <p>If it takes the group over instead, it votes in a new group, and needs no confirmation.
 */
final class RestoredHosts {
    /** The file in {@code group/}, and the key in presence. */
    static final String NAME = GroupReport.RESTORED;

    private static final Logger LOG = LoggerFactory.getLogger(RestoredHosts.class);

    private static final Duration ASK_ALL = Duration.ofSeconds(5); // well before anybody may take over

    private final HostId self;
    private final Presence presence;
    private final VoterSlice voters;
    private final Path file;
    private volatile boolean waiting; // written by the rounds
    private volatile boolean rejoining; // confirmed, but not yet the voter that it should be
    private volatile String request = CurrentGroup.newId(); // an earlier confirmation must not count

    /** @param directory {@code group/} */
    RestoredHosts(HostId self, Presence presence, VoterSlice voters, Path directory) {
        this.self = self;
        this.presence = presence;
        this.voters = voters;
        this.file = directory.resolve(NAME);
        this.waiting = !Files.notExists(file); // what cannot be seen may be there
    }

    /** Records on the disk that this host has forgotten its votes or its log. */
    void begin() throws IOException {
        new StateFile(file).write(new byte[0]);
        request = CurrentGroup.newId();
        waiting = true;
    }

    /** Whether this host was restored, and its group has not taken it back yet. By any thread. */
    boolean isWaiting() {
        return waiting;
    }

    /** Whether this host is waiting, or should be a voter and has not been added again yet. By any thread. */
    boolean isRecovering() {
        return waiting || rejoining;
    }

    /**
     * Whom this follower asks for the feed. The voters of a backup may all be gone, or be this host itself, so a
     * restored host that finds none of them asks all members. By any thread.
     */
    Set<HostId> feedSources(Membership now) {
        boolean asksAll = waiting
                && now.leaderLost().filter(lost -> lost.compareTo(ASK_ALL) > 0).isPresent();
        return asksAll ? now.state().memberList().stream().map(Member::id).collect(Collectors.toSet()) : now.voters();
    }

    /** Whether this host was restored, and may not start a voter yet. By the thread of the rounds. */
    boolean mustWait(Membership now) throws IOException {
        if (waiting) {
            if (!now.votes() && !voters.isRestoreConfirmed(now.state(), self, request)) {
                presence.say(NAME, request.getBytes(StandardCharsets.US_ASCII));
                return true;
            }
            new StateFile(file).delete();
            rejoining = true;
            waiting = false;
        }
        if (rejoining && (now.votes() || !voters.isWanted(now.state(), self))) {
            presence.say(NAME, new byte[0]);
            rejoining = false;
            LOG.info("This host is back in its group after it was restored");
        }
        return false;
    }

    /** The members that wait for a confirmation, with their request ids. By any thread. */
    Map<HostId, String> unconfirmed(GroupState state) {
        Map<HostId, String> hosts = new HashMap<>();
        presence.heard()
                .forEach((host, said) -> said.text(NAME)
                        .filter(id ->
                                !host.equals(self) && state.has(host) && !voters.isRestoreConfirmed(state, host, id))
                        .ifPresent(id -> hosts.put(host, id)));
        return hosts;
    }
}
