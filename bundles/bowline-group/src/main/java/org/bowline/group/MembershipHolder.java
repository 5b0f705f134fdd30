package org.bowline.group;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import org.bowline.api.Actor;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.api.group.Takeover;
import org.bowline.group.state.GroupState;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds this host's current {@link Membership} and replaces it when the host moves to another group. */
final class MembershipHolder implements Closeable {
    /**
     * A move to another group.
     *
     * @param first the initial state of the next group, used until its feed or log provides one
     * @param actor who requested the move
     */
    record Move(CurrentGroup next, GroupState first, Actor actor) {}

    /** An action on the current membership. The membership is not replaced while the action runs. */
    interface Work<T> {
        T with(Membership now) throws IOException;
    }

    /** The action to run in each reconciliation round. */
    interface Round {
        void run(Membership now) throws IOException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(MembershipHolder.class);
    private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    private final MembershipDependencies dependencies;
    private final Member self;
    private final ChangeSignal changes;
    private final MemberConnections connections;
    private final EntryCommitter committer;
    private final VoterReconciler voterReconciler;
    private final Consumer<String> steps;
    private final GroupCloser closer = new GroupCloser(CLOSE_TIMEOUT);

    /** Held while a round or a move changes this host's membership. */
    private final Object moving = new Object();

    /** Commits take the read lock and moves take the write lock, so that no commit is lost during a move. */
    private final ReentrantReadWriteLock committing = new ReentrantReadWriteLock();

    private volatile @Nullable Membership membership; // written while holding the moving lock

    /** @param steps notified after each step of a move */
    MembershipHolder(
            MembershipDependencies dependencies,
            Member self,
            ChangeSignal changes,
            MemberConnections connections,
            EntryCommitter committer,
            VoterReconciler voterReconciler,
            Consumer<String> steps) {
        this.dependencies = dependencies;
        this.self = self;
        this.changes = changes;
        this.connections = connections;
        this.committer = committer;
        this.voterReconciler = voterReconciler;
        this.steps = steps;
    }

    /**
     * Opens the group stored on disk, or creates one if the agent is starting for the first time.
     *
     * @param started called as soon as a membership exists, so that rounds can begin
     */
    void open(Runnable started) throws IOException {
        GroupStorage storage = dependencies.storage();
        Optional<CurrentGroup> known = storage.read().filter(this::belongsToThisHost);
        CurrentGroup current = known.orElseGet(() -> CurrentGroup.founded(self));
        if (known.isEmpty()) {
            storage.write(current);
        }
        storage.keepOnly(current.group());
        Membership opened = membership; // already set if an earlier attempt could not create a thread
        if (opened == null) {
            opened = Membership.open(dependencies, current, current.seed());
            membership = opened;
        }
        started.run();
        if (known.isEmpty() && !leads(opened)) {
            return; // a later round finishes creating the group
        }
        changes.await(opened::isReadable, OPEN_TIMEOUT);
    }

    /**
     * Whether the stored group belongs to this host's key. After a key renewal, this host starts from scratch, because
     * the group knows only its old key. A removed host keeps its group until it learns that it was removed.
     */
    private boolean belongsToThisHost(CurrentGroup current) {
        boolean ours = current.knows(self.id()) || connections.trustsAny(current.voters());
        if (!ours) {
            LOG.info("Group {} does not know this host's key; starting as a standalone host", current.group());
        }
        return ours;
    }

    /**
     * Waits until this host is the leader and then triggers a round, because Ratis signals leadership slightly too
     * early.
     */
    private boolean leads(Membership founded) {
        boolean leads = changes.await(founded::leads, OPEN_TIMEOUT);
        changes.wake();
        return leads;
    }

    Membership current() {
        return Objects.requireNonNull(membership, "the group is not open");
    }

    /** Runs the action while preventing a move to another group. Such actions may run concurrently. */
    <T> T withoutMoving(Work<T> work) throws IOException {
        committing.readLock().lock();
        try {
            return work.with(current());
        } finally {
            committing.readLock().unlock();
        }
    }

    /** Runs one round while preventing moves. If this host leads a new group, commits the founding entry first. */
    void round(Round round) throws IOException {
        synchronized (moving) {
            Membership now = current();
            found(now, Actor.SYSTEM);
            round.run(now);
        }
    }

    /** Commits the founding entry if this host has just created the group. */
    private void found(Membership opened, Actor actor) throws IOException {
        if (!opened.leads() || !opened.isNew()) { // isNew() is reliable only once the leader has read its log
            return;
        }
        Takeover origin = opened.current().origin();
        if (origin == null) {
            committer.found(opened, voterReconciler.founding(self));
            LOG.info(
                    "Created group {} with this host as its only member",
                    opened.current().group());
        } else {
            committer.found(opened, Commit.of(actor, dependencies.voters().succeed(origin)));
        }
    }

    /**
     * Moves this host to another group. Writing {@code group/current} is the commit point: any earlier failure rolls
     * the move back. The previous group is closed in the background. The next move waits for it to close, because that
     * move may return to the same group and reuse its files.
     *
     * @param decision returns the move, or empty to stay in the current group; throws if the move is refused
     * @return whether the host moved
     */
    boolean move(Work<Optional<Move>> decision) throws IOException {
        committing.writeLock().lock();
        try {
            closer.await(); // wait before locking, because the closer needs the same lock
            synchronized (moving) {
                Membership old = current();
                Optional<Move> move = decision.with(old);
                if (move.isPresent()) {
                    Membership next = enter(move.get(), old);
                    membership = next;
                    old.replicated().close(); // stop serving the old state immediately
                    closer.begin(old, this::deleteOthers);
                    connections.settle(next);
                }
                return move.isPresent();
            }
        } finally {
            committing.writeLock().unlock();
            changes.wake();
        }
    }

    private Membership enter(Move move, Membership old) throws IOException {
        Membership opened = null;
        try {
            steps.accept("decided");
            connections.trust(move.next().members(), 0);
            Membership next = Membership.open(dependencies, move.next(), move.first());
            opened = next;
            steps.accept("opened");
            changes.await(() -> next.leads() || !next.votes(), OPEN_TIMEOUT);
            found(opened, move.actor());
            steps.accept("founded");
            dependencies.storage().write(move.next());
            steps.accept("written");
            return opened;
        } catch (IOException | RuntimeException e) {
            undo(opened, old, e);
            throw e;
        }
    }

    private void undo(@Nullable Membership opened, Membership old, Exception cause) {
        try {
            try {
                restore(old.current());
            } finally {
                if (opened != null) {
                    opened.close();
                }
                connections.settle(old);
            }
            dependencies.storage().keepOnly(old.current().group());
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    /** Restores the old file only if it was replaced, to avoid an unnecessary write to a full disk. */
    private void restore(CurrentGroup old) throws IOException {
        GroupStorage storage = dependencies.storage();
        if (storage.read().filter(now -> now.group().equals(old.group())).isEmpty()) {
            storage.write(old);
        }
    }

    /** Deletes the files of groups that this host has left. */
    private void deleteOthers() {
        synchronized (moving) {
            steps.accept("ended");
            dependencies.storage().keepOnly(current().current().group());
            steps.accept("kept only");
        }
    }

    /** Stops the voter or follower without deleting its files. */
    @Override
    public void close() throws IOException {
        Membership now = membership;
        try (closer) {
            if (now != null) {
                now.close();
            }
        }
    }
}
