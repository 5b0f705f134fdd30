package org.bowline.group.raft;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;

/** A Ratis RPC type that uses Peers. It is public because Ratis instantiates it by class name. */
public final class PeersRpcType implements RpcType {
    static final String CHANNELS = "bowline.channels";

    @Override
    public String name() {
        return "BOWLINE";
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new Factory(this, parameters.getNonNull(CHANNELS, RaftChannelPool.class));
    }

    private record Factory(RpcType type, RaftChannelPool channels) implements ServerFactory {
        @Override
        public RpcType getRpcType() {
            return type;
        }

        @Override
        public RaftServerRpc newRaftServerRpc(RaftServer server) {
            return new PeersRpc(type, channels);
        }
    }
}
