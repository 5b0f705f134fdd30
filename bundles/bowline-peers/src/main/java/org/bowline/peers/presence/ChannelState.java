package org.bowline.peers.presence;

import java.util.HashMap;
import java.util.Map;
import org.bowline.api.identity.HostId;
import org.jspecify.annotations.Nullable;

/** The send and receive state of one channel. Guarded by the {@link PresenceTable}. */
final class ChannelState {
    final HostId peer;
    final Map<HostId, Boolean> reachability = new HashMap<>(); // as reported by the peer, if it is a leader
    final PeerClock clock = new PeerClock();

    @Nullable
    String boot; // the peer's boot id; null until its first message

    long lastMessage; // nanoTime
    long beat = -1; // the highest heartbeat number received
    int beats; // the number of heartbeats received
    long sentUpTo; // the last table revision sent to the peer
    volatile boolean copy; // the peer is a copy of another machine, so its messages are ignored
    boolean outdated; // the peer has restarted and uses another channel

    ChannelState(HostId peer) {
        this.peer = peer;
    }

    void onMessage(PresenceMessage message, long now) {
        lastMessage = now;
        beats += message.beat() > beat ? 1 : 0;
        beat = Math.max(beat, message.beat());
    }
}
