package org.bowline.power;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.UntrustedText;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.group.Group;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.DeadlineInput;
import org.bowline.api.transport.Frames;
import org.bowline.base.json.Json;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * The {@code power/1} protocol, over which a leader shuts down this host: one request and one response, each a JSON
 * frame. Only voters may send requests.
 */
@Component
public final class PowerProtocol implements ProtocolHandler {
    static final String NAME = "power/1";

    private static final int MAX_FRAME = 8 << 10; // bytes
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The steps of a shutdown, in order. */
    enum Step {
        CHECK,
        STOP_ROLE,
        POWEROFF
    }

    /** @param actor the user who asked the leader, for this host's audit log */
    record Request(Step step, Actor actor) {
        Request {
            Objects.requireNonNull(step);
            Objects.requireNonNull(actor);
        }
    }

    /** @param problem why the step failed; empty if it succeeded */
    record Response(String problem, String fix) {
        static final Response OK = new Response("", "");

        Response {
            problem = UntrustedText.wellFormed(problem);
            fix = UntrustedText.wellFormed(fix);
        }

        boolean succeeded() {
            return problem.isEmpty();
        }
    }

    private final Power power;
    private final Group group;

    @Activate
    public PowerProtocol(@Reference Power power, @Reference Group group) {
        this.power = power;
        this.group = group;
    }

    @Override
    public String protocol() {
        return NAME;
    }

    @Override
    public void handle(Channel channel) throws IOException {
        Request request = Json.read(Frames.receive(channel, MAX_FRAME, TIMEOUT), Request.class);
        Response response = group.view().voters().contains(channel.peer())
                ? respond(power, request)
                : new Response("Only a leader may shut down this host", Refusal.USE_THE_LEADER.fix());
        Frames.send(channel, Json.bytes(response));
        new DeadlineInput(channel, TIMEOUT).read(); // wait until the client has read the response
    }

    /** Sends a request and waits until the peer has carried it out. */
    static Response send(Channel channel, Request request) throws IOException {
        Frames.send(channel, Json.bytes(request));
        Duration timeout = request.step() == Step.STOP_ROLE ? Clusters.STOP_TIMEOUT.plus(TIMEOUT) : TIMEOUT;
        return Json.read(Frames.receive(channel, MAX_FRAME, timeout), Response.class);
    }

    /** Carries out a request on this host. */
    static Response respond(Power power, Request request) throws IOException {
        try {
            switch (request.step()) {
                case CHECK -> RefusedException.throwIf(power.refused());
                case STOP_ROLE -> {
                    return power.stopRole()
                            .map(problem -> new Response(problem, "Check the cluster after the next start."))
                            .orElse(Response.OK);
                }
                case POWEROFF -> power.powerOffWithSite(request.actor());
            }
            return Response.OK;
        } catch (RefusedException e) {
            return new Response(e.detail(), e.reason().fix());
        }
    }
}
