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
import org.bowline.cluster.query.NodeProtocol.Answer;
import org.bowline.cluster.query.NodeProtocol.Question;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets this host's drivers answer the hosts that lead the group, and nobody else. */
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

    /** With drivers that do not change. */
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
            throw new IOException(channel.peer() + " does not lead");
        }
        Question question = NodeProtocol.receive(channel, Question.class, NodeProtocol.MAX_QUESTION);
        Frames.send(channel, Json.bytes(answer(new RoleDrivers(() -> drivers), question)));
        new DeadlineInput(channel, NodeProtocol.TIMEOUT).read(); // until the asker has read it
    }

    static Answer answer(RoleDrivers drivers, Question question) {
        try {
            RoleDriver driver = drivers.get(question.driver());
            if (question.check() != null) {
                return Answer.of(driver.check(question.check().placement()));
            }
            NodeProtocol.Logs logs = question.logs();
            return logs == null
                    ? Answer.of(LogPage.EMPTY, driver.credentials())
                    : Answer.of(
                            driver.logs(Math.max(0, Math.min(logs.lines(), LogPage.MAX_LINES)), logs.after()),
                            Map.of());
        } catch (RefusedException e) {
            return Answer.refused(e.refusal(), e.detail());
        } catch (IOException | RuntimeException e) {
            LOG.warn("The driver {} could not answer; the host that asked is told so", question.driver(), e);
            return Answer.refused(Refusal.INTERNAL, "Its driver failed: " + e.getMessage());
        }
    }
}
