package org.bowline.monitoring.support;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.bowline.api.group.Group;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.DeadlineInput;
import org.bowline.api.transport.Frames;
import org.bowline.base.json.Json;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Gives this host's log and state to the hosts that lead the group, and to nobody else. */
@Component
public final class DiagHandler implements ProtocolHandler {
    /** Between two questions, the asker may wait for a slow download. */
    private static final Duration IDLE = Duration.ofMinutes(1);

    private final Group group;
    private final LocalDiagnostics local;

    @Activate
    public DiagHandler(@Reference Group group, @Reference LocalDiagnostics local) {
        this.group = group;
        this.local = local;
    }

    @Override
    public String protocol() {
        return DiagProtocol.NAME;
    }

    @Override
    public void handle(Channel channel) throws IOException {
        while (group.view().voters().contains(channel.peer())) {
            Optional<byte[]> question =
                    Frames.read(channel, new DeadlineInput(channel, IDLE), DiagProtocol.MAX_QUESTION);
            if (question.isEmpty()) {
                return;
            }
            Frames.send(channel, Json.bytes(local.answer(Json.read(question.get(), DiagProtocol.Question.class))));
        }
        throw new IOException(channel.peer() + " does not lead");
    }
}
