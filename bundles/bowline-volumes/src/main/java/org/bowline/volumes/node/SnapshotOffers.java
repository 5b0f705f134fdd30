package org.bowline.volumes.node;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.bowline.api.Subscription;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.base.rpc.Rpc;
import org.bowline.base.thread.Backoff;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.volumes.state.CopyAssignment;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.SnapshotIndex;
import org.bowline.volumes.state.SnapshotRefusals;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Returns the snapshots to the catalog that a takeover has lost. Each node offers the copies that the catalog has never
 * seen to the group's leader, which lists them according to the {@link OfferRules}. A copy that is refused stays on
 * disk.
 *
 * <p>Thread-safe. Owns the thread {@code bowline-snapshots-offer}.
 */
@Component(immediate = true)
public final class SnapshotOffers implements ProtocolHandler {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotOffers.class);

    private enum Method {
        OFFER
    }

    private record Offer(CopyAssignment assignment, String rootChunkBase64) {
        Offer {
            Objects.requireNonNull(assignment, "assignment");
            Objects.requireNonNull(rootChunkBase64, "rootChunkBase64");
        }
    }

    private final Group group;
    private final SnapshotCatalog catalog;
    private final LocalStore local;
    private final Rpc rpc;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-snapshots-offer", this::round);
    private final Backoff backoff = new Backoff(System::nanoTime, Duration.ofSeconds(1), Duration.ofMinutes(1));
    private final Subscription watch;
    private volatile boolean closed;

    @Activate
    public SnapshotOffers(
            @Reference Group group,
            @Reference Peers peers,
            @Reference SnapshotCatalog catalog,
            @Reference LocalStore local) {
        this.group = group;
        this.catalog = catalog;
        this.local = local;
        rpc = new Rpc(peers, protocol());
        watch = group.watch(() -> {
            if (catalog.mayHold(group.view().self())) {
                loop.wake();
            }
        });
        loop.start();
    }

    @Deactivate
    public void close() {
        closed = true;
        watch.close();
        loop.close();
    }

    private Duration round() {
        GroupView view = group.view();
        if (!view.hasState() || view.leader().isEmpty() || !catalog.mayHold(view.self())) {
            return ReconcileLoop.IDLE;
        }
        if (!backoff.isDue()) {
            return backoff.remaining();
        }
        try {
            List<CopyAssignment> unknown = local.unknownAssignments();
            if (unknown.isEmpty()) {
                backoff.reset();
                return ReconcileLoop.IDLE;
            }
            offerAll(view.leader().get(), unknown);
        } catch (IOException e) {
            LOG.warn("Cannot list this host's snapshots again; will retry: {}", SnapshotRefusals.detail(e));
        }
        return backoff.recordFailure(); // only the catalog confirms an offer
    }

    private void offerAll(HostId leader, List<CopyAssignment> unknown) throws IOException {
        int invalid = 0;
        for (CopyAssignment assignment : unknown) {
            if (closed) {
                return;
            }
            Optional<byte[]> rootChunk = local.open().read(assignment.snapshot().root());
            CopyAssignment offered = new CopyAssignment(
                    assignment.group(), assignment.serial(), OfferRules.asOffered(assignment.snapshot()));
            if (rootChunk.isPresent() && !offer(leader, offered, rootChunk.get())) {
                invalid++;
            }
        }
        if (invalid > 0) {
            throw new IOException("the leader has rejected " + invalid + " of them as invalid");
        }
    }

    /** Returns false if the offer is invalid. Throws if the leader accepts no offers from this host now. */
    boolean offer(HostId leader, CopyAssignment assignment, byte[] rootChunk) throws IOException {
        Offer offer = new Offer(assignment, Base64.getEncoder().encodeToString(rootChunk));
        return leader.equals(group.view().self())
                ? accept(leader, offer)
                : rpc.call(leader, Method.OFFER, offer, Boolean.class);
    }

    @Override
    public String protocol() {
        return "snapshot-offers/1";
    }

    @Override
    public void handle(Channel channel) throws IOException {
        Rpc.serve(channel, (client, request) -> {
            if (!catalog.mayHold(client)) {
                throw new IOException(client + " is not a node of the cluster");
            }
            return switch (request.operation(Method.class)) {
                case OFFER -> accept(client, request.argument(Offer.class));
            };
        });
    }

    /** Synchronized, so that concurrent offers cannot exceed the limit. */
    private synchronized boolean accept(HostId holder, Offer offer) throws IOException {
        if (Files.exists(local.restoreDirectory())) {
            throw new IOException("the leader is still importing a site backup");
        }
        if (OfferRules.hasReachedLimit(holder, catalog.index())) {
            throw new IOException("the host has " + OfferRules.MAX_RECOVERED + " recovered snapshots. Delete some");
        }
        Snapshot offered = offer.assignment().snapshot();
        if (!OfferRules.isValid(offered, Base64.getDecoder().decode(offer.rootChunkBase64()))) {
            return false;
        }
        catalog.edit(edit -> {
            SnapshotCatalog.State state = catalog.state();
            if (!state.history().contains(offer.assignment())) { // otherwise, the holder is only catching up
                list(offered, holder, state.index(), edit);
            }
        });
        return true;
    }

    private static void list(Snapshot offered, HostId holder, SnapshotIndex index, SnapshotCatalog.Edit edit) {
        Optional<Snapshot> listed = OfferRules.findListed(offered, index);
        if (listed.isPresent()) {
            edit.addHolder(listed.get(), holder);
            return;
        }
        Instant now = Instant.now();
        Snapshot.Contents contents =
                offered.time().isAfter(now) ? offered.contents().at(now) : offered.contents();
        String name = OfferRules.unusedName(offered, index);
        // A forged origin could give an application the passwords of another.
        edit.add(name, Snapshot.Trigger.RECOVERED, offered.source(), contents.withOrigin(null), List.of(holder));
    }
}
