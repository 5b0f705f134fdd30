package org.bowline.volumes.node;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Group;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.transport.Channel;
import org.bowline.volumes.state.SnapshotRefusals;

/** Names the member in connection errors, which users see. The transport knows only its id. */
record NamedPeers(Peers peers, Group group) implements Peers {
    @Override
    public Channel open(HostId member, String protocol) throws IOException {
        try {
            return peers.open(member, protocol);
        } catch (RefusedException | InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            String name = group.view().name(member);
            throw new IOException(SnapshotRefusals.detail(e).replace(member.value(), name), e);
        }
    }

    @Override
    public Channel open(Endpoint endpoint, HostId expected, String protocol, Duration timeout) throws IOException {
        return peers.open(endpoint, expected, protocol, timeout);
    }
}
