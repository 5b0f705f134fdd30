package org.bowline.cluster.query;

import java.io.IOException;
import java.util.List;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.cluster.RoleDriver;
import org.bowline.api.group.Group;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.base.rpc.Rpc;
import org.bowline.cluster.host.RoleDrivers;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves queries for this host's drivers. Only voters may send them. */
@Component
public final class NodeQueryHandler implements ProtocolHandler {
    private static final Logger LOG = LoggerFactory.getLogger(NodeQueryHandler.class);

    @Reference(policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    volatile List<RoleDriver> drivers = List.of();

    private final Group group;

    @Activate
    public NodeQueryHandler(@Reference Group group) {
        this.group = group;
    }

    /** Creates a handler with a fixed list of drivers. */
    public NodeQueryHandler(Group group, List<RoleDriver> drivers) {
        this(group);
        this.drivers = drivers;
    }

    @Override
    public String protocol() {
        return NodeProtocol.NAME;
    }

    @Override
    public void handle(Channel channel) throws IOException {
        if (!group.view().voters().contains(channel.peer())) {
            throw new IOException(channel.peer() + " is not a leader");
        }
        Rpc.serve(channel, (client, request) -> respond(new RoleDrivers(() -> drivers, List::of), request));
    }

    static Object respond(RoleDrivers drivers, Rpc.Request request) throws RefusedException {
        try {
            return switch (request.operation(NodeProtocol.Query.class)) {
                case CHECK -> {
                    NodeProtocol.Check check = request.argument(NodeProtocol.Check.class);
                    yield drivers.get(check.driver()).check(check.placement());
                }
                case LOGS -> {
                    NodeProtocol.Logs logs = request.argument(NodeProtocol.Logs.class);
                    int lines = Math.max(0, Math.min(logs.lines(), LogPage.MAX_LINES));
                    yield drivers.get(logs.driver()).logs(logs.component(), lines, logs.after());
                }
                case CREDENTIALS ->
                    new NodeProtocol.Credentials(
                            drivers.get(request.argument(String.class)).credentials());
            };
        } catch (RefusedException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            LOG.warn("A cluster driver failed to handle a query", e); // the client does not receive the stack trace
            throw new RefusedException(Refusal.INTERNAL, "The node's driver failed: " + e.getMessage(), e);
        }
    }
}
