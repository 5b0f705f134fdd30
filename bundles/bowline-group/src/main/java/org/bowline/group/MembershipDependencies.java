package org.bowline.group;

import java.time.Duration;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;

/**
 * What every membership of this host works with.
 *
 * @param election how long a voter hears nothing of the leader before it elects another
 * @param changed called when anything changed; must not block
 */
record MembershipDependencies(
        HostId self,
        VoterSlice voters,
        RestoredHosts restored,
        GroupStorage storage,
        Peers peers,
        Duration election,
        Runnable changed) {}
