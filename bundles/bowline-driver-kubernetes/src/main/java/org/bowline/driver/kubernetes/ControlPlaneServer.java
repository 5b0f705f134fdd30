package org.bowline.driver.kubernetes;

import java.io.IOException;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.base.rpc.Rpc;
import org.bowline.driver.kubernetes.check.VolumeProbe;
import org.bowline.driver.kubernetes.client.ControlPlaneClient;
import org.bowline.driver.kubernetes.client.ControlPlaneClient.Operation;
import org.bowline.driver.kubernetes.client.Etcd;
import org.bowline.driver.kubernetes.controller.NodeRemoval;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.pki.NodeCredentials;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Serves the requests of {@link ControlPlaneClient}. Only nodes of the cluster may send them. */
@Component
public final class ControlPlaneServer implements ProtocolHandler {
    private final KubernetesDriver driver;

    @Activate
    public ControlPlaneServer(@Reference KubernetesDriver driver) {
        this.driver = driver;
    }

    @Override
    public String protocol() {
        return ControlPlaneClient.PROTOCOL;
    }

    @Override
    public void handle(Channel channel) throws IOException {
        Rpc.serve(channel, this::execute);
    }

    private Object execute(HostId client, Rpc.Request request) throws IOException {
        ActiveNode self = driver.active();
        NodeSpec spec = self.spec();
        Peer peer = spec.node(client).orElseThrow(() -> new IOException("the host is not in the cluster"));
        Operation operation = request.operation(Operation.class);
        if (!operation.isAllowed(spec, peer)) {
            throw new IOException("the request is allowed only between control-plane nodes");
        }
        return switch (operation) {
            case STATUS -> self.status();
            case CHECK_TARGETS -> self.cachedTargets();
            case CHECK_NETWORK -> self.checks().runNow();
            case CHECK_VOLUME -> {
                VolumeProbe.run(request.argument(String.class));
                yield true;
            }
            case KEYS -> self.node().keys().ring();
            case SIGN -> {
                NodeCredentials.SigningRequest signing = request.argument(NodeCredentials.SigningRequest.class);
                if (!peer.name().equals(signing.name()) || !peer.address().equals(signing.address())) {
                    throw new IOException("the node's new name or address is not known here yet");
                }
                yield self.node().keys().ring().issue(peer, signing.publicKey());
            }
            case ADD_MEMBER -> {
                Etcd etcd = etcd(self, request);
                NodeRemoval.removeForgottenMembers(etcd, self.hosts());
                yield etcd.add(peer.name(), spec.etcdPeerUrl(peer));
            }
            case DEFRAGMENT -> {
                self.node().controlPlane().maintenance().defragment(request.argument(Boolean.class));
                yield true;
            }
            case MEMBERS -> etcd(self, request).members();
            case PROMOTE_MEMBER -> {
                etcd(self, request).promote(spec.etcdPeerUrl(peer));
                yield true;
            }
        };
    }

    private static Etcd etcd(ActiveNode self, Rpc.Request request) throws IOException {
        if (!self.node().controlPlane().hasRecovered(request.argument(Long.class))) {
            throw new IOException("etcd is being recovered");
        }
        // A request to an etcd that is still starting would hang, and the client would not try the next node.
        if (!self.reports().of(self.spec().self()).etcd().hasQuorum()) {
            throw new IOException("etcd has no quorum");
        }
        return self.node().etcd();
    }
}
