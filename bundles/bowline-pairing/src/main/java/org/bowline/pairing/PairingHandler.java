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

/** Answers other hosts on {@code pair/1}, the one protocol that strangers may open. */
final class PairingHandler {

    /** Exchanges at once, of hosts that have said something; a further one is told to try again. */
    private static final int MOST = 32;

    private static final Duration WAIT = Duration.ofSeconds(2);

    private final Semaphore permits = new Semaphore(MOST);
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
                stream.refuse(new RefusedException(Refusal.PAIRING_THROTTLED, MOST + " exchanges are under way"));
                return;
            }
            try {
                answer(stream, first);
            } catch (RefusedException e) {
                stream.refuse(e);
            } finally {
                permits.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void answer(PairingChannel stream, PairingMessages.Envelope first) throws IOException {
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
                        stream.body(first, PairingMessages.Shown.class).takeover();
                if (takeover == null) {
                    throw new IOException("takeover of nothing");
                }
                takeovers.consider(takeover, peer);
                done(stream);
            }
            case PairingMessages.MEMBERSHIP -> {
                PairingMessages.Ask ask = stream.body(first, PairingMessages.Ask.class);
                if (ask.group() == null) {
                    throw new IOException("question about no group");
                }
                stream.send(PairingMessages.MEMBERSHIP, group.standing(peer, ask.group()));
            }
            default -> throw new IOException("unknown kind of message " + first.kind());
        }
    }

    private void confirm(HostId peer, PairingMessages.Member member) throws IOException {
        requireThisGroup(member.group());
        if (admission.confirm(peer, member.link())) {
            services.audit()
                    .record(AuditEvent.done(
                            PairingServices.actor(peer), "link.confirmed", peer.value(), "It is linked"));
        }
        incoming.completed(peer);
    }

    /** Also from a group that this one has taken over: a host that left it meanwhile is to be free here. */
    private void leave(HostId peer, String address, PairingMessages.Member member) throws IOException {
        boolean takenOver = member.group() != null
                && group.standing(peer, member.group()).state() == MembershipStatus.State.RETIRED;
        if (!takenOver) {
            requireThisGroup(member.group());
        }
        if (!group.view().voter()) {
            throw new RefusedException(Refusal.USE_THE_LEADER, "This host decides nothing here");
        }
        if (!admission.isLinked(peer, member.link())) {
            return; // out already, or linked anew since it sent the notice
        }
        if (services.groups().isCopy(peer, services.self(), address)) {
            throw new RefusedException(Refusal.HOST_COPIED, "It is a copy, and would take the other machine out");
        }
        Actor actor = PairingServices.actor(peer);
        services.audit()
                .run(
                        actor,
                        "link.left",
                        peer.value(),
                        "It has unlinked itself",
                        () -> admission.expel(peer, member.link(), actor));
        incoming.gone(peer);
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
