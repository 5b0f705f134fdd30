package org.bowline.jointokens;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.group.Group;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.JoinConfig;
import org.bowline.api.pairing.LinkParticipant;
import org.bowline.api.pairing.LinkView;
import org.bowline.api.pairing.Pairing;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.thread.Backoff;
import org.bowline.base.thread.ReconcileLoop;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Links this host using the join token in its {@code bowline.yaml}. Keeps trying each leader in turn, because a new
 * host may start before its leader. Owns the {@code bowline-join} thread if a token is configured.
 */
@Component(service = {})
public final class AutomaticJoin {
    private static final Logger LOG = LoggerFactory.getLogger(AutomaticJoin.class);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(2);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(2);
    private static final Duration MODULE_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration STARTING_INTERVAL = Duration.ofMillis(500);
    private static final List<String> REQUIRED_PARTICIPANTS = List.of("content", "settings");

    @Reference(policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    volatile List<LinkParticipant> participants = List.of();

    private final Pairing pairing;
    private final Host host;
    private final Group group;
    private final LongSupplier nanos;
    private final ReconcileLoop rounds = new ReconcileLoop("bowline-join", this::round);
    private volatile List<Subscription> watches = List.of();

    // Accessed only by round().
    private final long startedAt;
    private final Backoff backoff;
    private int next; // index of the leader
    private boolean gaveUp;

    @Activate
    public AutomaticJoin(@Reference Pairing pairing, @Reference Host host, @Reference Group group) {
        this(pairing, host, group, System::nanoTime);
    }

    AutomaticJoin(Pairing pairing, Host host, Group group, LongSupplier nanos) {
        this.pairing = pairing;
        this.host = host;
        this.group = group;
        this.nanos = nanos;
        this.startedAt = nanos.getAsLong();
        this.backoff = new Backoff(nanos, FIRST_PAUSE, MAX_PAUSE);
    }

    @Activate
    void start() {
        if (host.join().isPresent()) {
            rounds.start();
            watches = List.of(pairing.watch(rounds::wake));
        }
    }

    @Deactivate
    void stop() {
        watches.forEach(Subscription::close);
        rounds.close();
    }

    /** Returns the time until the next round is due. */
    Duration round() {
        Optional<JoinConfig> join = host.join();
        if (join.isEmpty()) {
            watches.forEach(Subscription::close);
            return ReconcileLoop.IDLE;
        }
        if (pairing.link().operations().stream().anyMatch(link -> !link.status().finished())) {
            return ReconcileLoop.IDLE;
        }
        if (!group.view().hasSingleMember() || pairing.leader().leading()) {
            return pairing.isConfirmed() ? finish() : ReconcileLoop.IDLE;
        }
        if (gaveUp) {
            return ReconcileLoop.IDLE;
        }
        if (wasRefusedAsCopy()) {
            return giveUp();
        }
        if (!mayBegin()) {
            return STARTING_INTERVAL;
        }
        if (backoff.isDue()) {
            tryNext(join.get());
        }
        return backoff.remaining();
    }

    /**
     * Waits for the content and settings modules, so that their state is included when the host links. The wait has a
     * timeout, because these modules might not be installed.
     */
    private boolean mayBegin() {
        List<String> running =
                participants.stream().map(LinkParticipant::module).toList();
        return running.containsAll(REQUIRED_PARTICIPANTS) || nanos.getAsLong() - startedAt > MODULE_TIMEOUT.toNanos();
    }

    private boolean wasRefusedAsCopy() {
        Optional<Reason> last = pairing.link().last().flatMap(LinkView.Operation::reason);
        return last.filter(reason -> reason.refusal() == Refusal.HOST_COPIED).isPresent()
                || Files.exists(refusalMarker());
    }

    /** The name contains the host id, so that a clone tries again once it has its own key. */
    private Path refusalMarker() {
        return host.data().resolve("join-tokens/refused-" + group.view().self().value());
    }

    /** Stops trying, also after a restart. A clone would otherwise replace its original as soon as that is off. */
    private Duration giveUp() {
        LOG.warn(
                "This host does not use its join token, because a linked host has the same key. {}",
                Refusal.HOST_COPIED.fix());
        Path marker = refusalMarker();
        try {
            Files.createDirectories(marker.getParent());
            AtomicFiles.replace(marker, new byte[0]);
            gaveUp = true;
            return ReconcileLoop.IDLE;
        } catch (IOException e) {
            LOG.warn("Cannot write {}; retrying", marker, e);
            return MAX_PAUSE;
        }
    }

    /** Marks the join as done. Also called if an operator has already linked this host or made it a leader. */
    private Duration finish() {
        try {
            host.markJoined();
            return Duration.ZERO;
        } catch (IOException e) {
            LOG.warn("Cannot record that the join token was used; retrying", e);
            return MAX_PAUSE;
        }
    }

    private void tryNext(JoinConfig join) {
        JoinConfig.Leader leader = join.leaders().get(next);
        next = (next + 1) % join.leaders().size();
        if (next == 0) {
            backoff.recordFailure(); // has no effect if the link succeeds
        }
        try {
            byte[] secret = join.secret().getBytes(StandardCharsets.US_ASCII);
            pairing.link(
                    join.name(),
                    secret,
                    leader.endpoint(),
                    leader.pin(),
                    new Actor("bowline.yaml", Actor.SYSTEM.via()));
        } catch (RefusedException e) {
            LOG.warn(
                    "Cannot link this host using the {}: {}. {}",
                    join,
                    e.detail(),
                    e.reason().fix());
        }
    }
}
