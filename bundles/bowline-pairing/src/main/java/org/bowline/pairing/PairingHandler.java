package org.bowline.pairing;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.Group;
import org.bowline.api.group.MembershipStatus;
import org.bowline.api.group.Takeover;
import org.bowline.api.identity.HostId;
import org.bowline.api.transport.Channel;
import org.bowline.pairing.leader.IncomingLinks;
import org.bowline.pairing.leader.LinkServer;
import org.bowline.pairing.leader.MemberAdmission;
import org.bowline.pairing.membership.TakeoverAnnouncer;
import org.bowline.pairing.state.PairingServices;
import org.bowline.pairing.wire.PairingChannel;
import org.bowline.pairing.wire.PairingMessages;

/** Serves {@code pair/1}, the only protocol that untrusted hosts may open. */
final class PairingHandler {

    /**
     * The maximum number of concurrent exchanges. An exchange counts from its first message. Any additional hosts must
     * retry.
     */
    private static final int MAX_EXCHANGES = 32;

    private static final Duration WAIT = Duration.ofSeconds(2);

    private final Semaphore permits = new Semaphore(MAX_EXCHANGES);
    private final PairingServices services;
    private final Group group;
    private final LinkServer linkServer;
    private final MemberAdmission admission;
    private final IncomingLinks incoming;
    private final TakeoverAnnouncer takeovers;

    PairingHandler(
            PairingServices services,
            LinkServer linkServer,
            MemberAdmission admission,
            IncomingLinks incoming,
            TakeoverAnnouncer takeovers) {
        this.services = services;
        this.group = services.group();
        this.linkServer = linkServer;
        this.admission = admission;
        this.incoming = incoming;
        this.takeovers = takeovers;
    }

    void handle(Channel channel) throws IOException {
        try (PairingChannel stream = new PairingChannel(channel)) {
            PairingMessages.Envelope first = stream.receiveFirst();
            if (!permits.tryAcquire(WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                stream.refuse(new RefusedException(
                        Refusal.PAIRING_THROTTLED, MAX_EXCHANGES + " pairing requests are already in progress"));
                return;
            }
            try {
                dispatch(stream, first);
            } catch (RefusedException e) {
                stream.refuse(e);
            } finally {
                permits.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void dispatch(PairingChannel stream, PairingMessages.Envelope first) throws IOException {
        HostId peer = stream.channel().peer();
        switch (first.kind()) {
            case "hello" -> linkServer.serve(stream, first);
            case "confirm" -> {
                confirm(peer, stream.body(first, PairingMessages.Member.class));
                done(stream);
            }
            case "leave" -> {
                String address = stream.channel().remote().ip();
                leave(peer, address, stream.body(first, PairingMessages.Member.class));
                done(stream);
            }
            case "takeover" -> {
                Takeover takeover =
                        stream.body(first, PairingMessages.TakeoverNotice.class).takeover();
                if (takeover == null) {
                    throw new IOException("the takeover message contains no takeover");
                }
                takeovers.consider(takeover, peer);
                done(stream);
            }
            case PairingMessages.MEMBERSHIP -> {
                PairingMessages.MembershipRequest request = stream.body(first, PairingMessages.MembershipRequest.class);
                if (request.group() == null) {
                    throw new IOException("the membership request contains no group id");
                }
                stream.send(PairingMessages.MEMBERSHIP, group.membershipStatus(peer, request.group()));
            }
            case PairingMessages.BOOT_ID ->
                stream.send(
                        PairingMessages.BOOT_ID,
                        new PairingMessages.BootId(services.host().bootId()));
            default -> throw new IOException("unknown message kind " + first.kind());
        }
    }

    private void confirm(HostId peer, PairingMessages.Member member) throws IOException {
        requireThisGroup(member.group());
        if (admission.confirm(peer, member.link())) {
            services.audit()
                    .record(AuditEvent.done(
                            PairingServices.actor(peer),
                            "link.confirmed",
                            peer.value(),
                            "The host confirmed its link"));
        }
        incoming.completed(peer);
    }

    /**
     * Handles a leave notice. A notice addressed to this group's predecessor is also accepted, because the host may
     * have left around the time of the takeover.
     */
    private void leave(HostId peer, String address, PairingMessages.Member member) throws IOException {
        boolean takenOver = member.group() != null
                && group.membershipStatus(peer, member.group()).state() == MembershipStatus.State.RETIRED;
        if (!takenOver) {
            requireThisGroup(member.group());
        }
        if (!group.view().voter()) {
            throw new RefusedException(Refusal.USE_THE_LEADER, "This host is a follower and cannot remove members");
        }
        if (!admission.isLinked(peer, member.link())) {
            return; // the host was already removed, or has been linked again since it sent the notice
        }
        if (services.groups().isCopy(peer, services.self(), address)) {
            throw new RefusedException(
                    Refusal.HOST_COPIED, "Unlinking this copy would remove the original host from the group");
        }
        Actor actor = PairingServices.actor(peer);
        services.audit()
                .run(
                        actor,
                        "link.left",
                        peer.value(),
                        "The host unlinked itself",
                        () -> admission.expel(peer, member.link(), actor));
        incoming.removed(peer);
    }

    private void requireThisGroup(String groupId) throws RefusedException {
        if (!group.view().id().equals(groupId)) {
            throw new RefusedException(Refusal.HOST_UNKNOWN, "This host is not in group " + groupId);
        }
    }

    private void done(PairingChannel stream) throws IOException {
        stream.send("done", new PairingMessages.Done(services.self()));
    }
}
