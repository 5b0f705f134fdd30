package org.bowline.driver.kubernetes.node;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bowline.api.Actor;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.base.rpc.Rpc;
import org.bowline.driver.kubernetes.client.ControlPlaneClient;
import org.bowline.driver.kubernetes.client.Etcd;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.LoopbackPeers;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.bowline.testkit.TestServices;

/** One agent that receives a node's requests to all other control-plane nodes. */
final class OtherNodes implements ProtocolHandler, AutoCloseable {
    /** The operation and the epoch of each request that was served. */
    final List<String> requests = new CopyOnWriteArrayList<>();

    volatile boolean responds = true;
    volatile List<Etcd.Member> members = List.of();

    private final TestCluster cluster;
    private final LoopbackNetwork network = new LoopbackNetwork();
    private final List<LoopbackPeers> agents = new ArrayList<>();
    private final HostId id;

    OtherNodes(TestCluster cluster) throws IOException {
        this.cluster = cluster;
        MemoryGroup own = startAgent("a");
        MemoryGroup other = startAgent("b");
        id = other.view().self();
        own.commit(
                Commit.of(Actor.SYSTEM, new Change.Admit(other.view().member(id).orElseThrow())));
        other.follow(own.invitation(id));
        agents.get(1).host(this);
    }

    private MemoryGroup startAgent(String name) throws IOException {
        TestIdentity identity = new TestIdentity();
        MemoryTrust trust = new MemoryTrust();
        var endpoint = network.reserve();
        agents.add(new LoopbackPeers(network.join(endpoint, identity, trust), trust));
        Member member = new Member(identity.id(), identity.key(), TestHost.linkableFacts(name, endpoint), 0);
        return new MemoryGroup(cluster.world, member, trust);
    }

    /** Returns the client's side, which reaches this agent under every host id. */
    Peers peers() {
        return TestServices.proxy(
                Peers.class, (self, method, arguments) -> agents.get(0).open(id, ControlPlaneClient.PROTOCOL));
    }

    @Override
    public String protocol() {
        return ControlPlaneClient.PROTOCOL;
    }

    @Override
    public void handle(Channel channel) throws IOException {
        Rpc.serve(channel, (client, request) -> {
            if (!responds) {
                throw new IOException("not recovered yet");
            }
            var operation = request.operation(ControlPlaneClient.Operation.class);
            requests.add(operation + " " + request.argument(Long.class));
            return switch (operation) {
                case ADD_MEMBER -> new Etcd.Admission("admitted", "admitted-members");
                case MEMBERS -> members;
                default -> true;
            };
        });
    }

    @Override
    public void close() throws IOException {
        for (LoopbackPeers agent : agents) {
            agent.close();
        }
    }
}
