package org.bowline.cluster.query;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.cluster.RoleDriver;
import org.bowline.api.group.Group;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.DeadlineInput;
import org.bowline.api.transport.Frames;
import org.bowline.base.json.Json;
import org.bowline.cluster.host.RoleDrivers;
import org.bowline.cluster.query.NodeProtocol.Request;
import org.bowline.cluster.query.NodeProtocol.Response;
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
        Request request = NodeProtocol.receive(channel, Request.class, NodeProtocol.MAX_REQUEST, NodeProtocol.TIMEOUT);
        Frames.send(channel, Json.bytes(respond(new RoleDrivers(() -> drivers), request)));
        new DeadlineInput(channel, NodeProtocol.TIMEOUT).read(); // wait until the client has read the response
    }

    static Response respond(RoleDrivers drivers, Request request) {
        try {
            RoleDriver driver = drivers.get(request.driver());
            if (request.check() != null) {
                return Response.of(driver.check(request.check().placement()));
            }
            NodeProtocol.Logs logs = request.logs();
            return logs == null
                    ? Response.of(LogPage.EMPTY, driver.credentials())
                    : Response.of(
                            driver.logs(
                                    logs.component(),
                                    Math.max(0, Math.min(logs.lines(), LogPage.MAX_LINES)),
                                    logs.after()),
                            Map.of());
        } catch (RefusedException e) {
            return Response.refused(e.refusal(), e.detail());
        } catch (IOException | RuntimeException e) {
            LOG.warn("The {} driver failed to handle a query", request.driver(), e);
            return Response.refused(Refusal.INTERNAL, "The node's driver failed: " + e.getMessage());
        }
    }
}
