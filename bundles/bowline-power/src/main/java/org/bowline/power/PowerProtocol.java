package org.bowline.power;

import java.io.IOException;
import java.time.Duration;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.base.rpc.Rpc;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** The {@code power/1} protocol, over which a leader shuts down or reboots this host. Only voters may send requests. */
@Component
public final class PowerProtocol implements ProtocolHandler {
    static final String NAME = "power/1";

    private static final int MAX_RESPONSE = 8 << 10; // bytes
    private static final RefusalType ROLE_NOT_STOPPED = RefusalType.of(
            "role-not-stopped",
            500,
            "The cluster role did not stop cleanly",
            "Check the cluster after the next start.");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The steps of a shutdown or a reboot. */
    enum Step {
        CHECK,
        STOP_ROLE,
        POWEROFF,
        REBOOT,
        RESUME_ROLE
    }

    /** @param actor the user who asked the leader, for this host's audit log */
    record Request(Step step, Actor actor) {}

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
        Rpc.serve(channel, (client, request) -> {
            if (!group.view().voters().contains(client)) {
                throw new RefusedException(Refusal.USE_THE_LEADER, "Only a leader may shut down or reboot this host");
            }
            return execute(power, new Request(request.operation(Step.class), request.argument(Actor.class)));
        });
    }

    /**
     * Sends a request and waits until the host has carried it out.
     *
     * @return the host's {@link Power#currentBoot}
     * @throws RefusedException if the step failed on that host
     */
    static String send(Peers peers, HostId host, Request request) throws IOException {
        Duration timeout = request.step() == Step.STOP_ROLE ? Clusters.STOP_TIMEOUT.plus(TIMEOUT) : TIMEOUT;
        return new Rpc(peers, NAME, timeout, MAX_RESPONSE).call(host, request.step(), request.actor(), String.class);
    }

    /**
     * Carries out a request on this host.
     *
     * @return {@link Power#currentBoot}
     * @throws RefusedException if the step failed
     */
    static String execute(Power power, Request request) throws IOException {
        switch (request.step()) {
            case CHECK -> RefusedException.throwIf(power.refused());
            case STOP_ROLE ->
                RefusedException.throwIf(power.stopRole().map(problem -> new Reason(ROLE_NOT_STOPPED, problem)));
            case POWEROFF -> power.powerOffWithSite(request.actor());
            case RESUME_ROLE -> power.resumeRole();
            case REBOOT -> power.rebootInTurn(request.actor());
        }
        return Power.currentBoot();
    }
}
