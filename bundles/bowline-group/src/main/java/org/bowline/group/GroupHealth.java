package org.bowline.group;

import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.group.GroupView;
import org.bowline.api.peers.HealthCheck;
import org.bowline.base.file.StateFile;
import org.bowline.group.raft.RaftStorageCheck;

/** The {@code group-state} health check, which fails while the group state cannot be opened or is being recovered. */
record GroupHealth(Supplier<Optional<Reason>> check) implements HealthCheck {
    /** A newly linked host normally receives the state well within this time. */
    private static final Duration FIRST_FEED = Duration.ofSeconds(5);

    @Override
    public String name() {
        return "group-state";
    }

    @Override
    public List<String> tags() {
        return List.of("storage");
    }

    @Override
    public Optional<Reason> problem() {
        return check.get();
    }

    /** Returns the problem with an open group's state, if there is one. */
    static Optional<Reason> of(Membership membership, boolean restoring, Path directory) {
        GroupView view = membership.view();
        String fix = view.leaderLost().isPresent()
                ? "Start the leaders. If they are lost, or this host was the only leader, click \"Take over\" on a"
                        + " host that has the group state."
                : "Wait a moment, and check that a majority of the control-plane nodes are running.";
        if (restoring) {
            return Optional.of(new Reason(
                    "This host has not yet rejoined its group after its state was damaged or restored", fix));
        }
        if (view.revision() == 0
                && view.leaderLost()
                        .filter(lost -> lost.compareTo(FIRST_FEED) > 0)
                        .isPresent()) {
            return Optional.of(new Reason("This host has not received the group state", fix));
        }
        return membership.startFailure().map(failure -> cannotOpen(failure, directory));
    }

    /**
     * Explains why the group could not be opened. The suggested fix discards the state only if it is known to be
     * damaged.
     */
    static Reason cannotOpen(Throwable thrown, Path directory) {
        Throwable cause = thrown;
        while (cause.getCause() != null && cause.getCause().toString().equals(cause.getMessage())) {
            cause = cause.getCause();
        }
        String reason = "The group cannot be opened: " + cause.getMessage();
        if (isDamage(thrown)) {
            return new Reason(
                    reason,
                    "Stop the agent and move " + directory + " elsewhere. The host will start unlinked, and you can"
                            + " link it again.");
        }
        if (isDenied(thrown) && !reason.contains("chown")) {
            return new Reason(reason, "The agent's user cannot access that file; " + StateFile.ownerFix(directory));
        }
        return new Reason(reason, "The agent will keep retrying. Check this host's disk and system load.");
    }

    private static boolean isDamage(Throwable thrown) {
        return hasCause(
                thrown,
                cause -> cause instanceof StateFile.DamagedException
                        || cause instanceof RaftStorageCheck.DataLossException);
    }

    /**
     * Detects permission errors. These typically occur after the agent has been run as root, and do not indicate
     * damage.
     */
    private static boolean isDenied(Throwable thrown) {
        return hasCause(
                thrown,
                cause -> cause instanceof AccessDeniedException
                        || String.valueOf(cause.getMessage()).contains("Permission denied"));
    }

    private static boolean hasCause(Throwable thrown, Predicate<Throwable> test) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).anyMatch(test);
    }
}
