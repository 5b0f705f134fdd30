package org.bowline.group;

import java.time.Duration;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;

/**
 * The dependencies shared by all memberships of this host.
 *
 * @param election the Raft election timeout
 * @param changed called after any change; must not block
 */
record MembershipDependencies(
        HostId self,
        VoterSlice voters,
        RestoredHosts restored,
        GroupStorage storage,
        Peers peers,
        Duration election,
        Runnable changed) {}
