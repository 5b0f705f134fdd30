package org.bowline.testkit;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Records concurrent operations and checks that they are linearizable, using the algorithm of Wing and Gong (1993) with
 * Lowe's memoisation (2017). Recording is thread-safe.
 *
 * @param <S> the state that the operations read and change, compared with {@code equals}
 */
public final class OperationHistory<S> {
    private static final long NEVER = Long.MAX_VALUE;

    private final List<Operation<S>> operations = new ArrayList<>(); // guarded by this

    /** The effect of an operation on the state. */
    public interface Effect<S> {
        /** Returns the resulting state, or empty if the operation is impossible in this state. */
        Optional<S> on(S now);
    }

    /**
     * An operation that took effect at some point between its start and its end.
     *
     * @param name a human-readable name
     * @param end the end time in nanoseconds, or {@link Long#MAX_VALUE} if the outcome is unknown
     */
    public record Operation<S>(String name, Effect<S> effect, long begin, long end) {}

    /** Records an operation that started at {@code begin} and has completed. */
    public void recordCompleted(String name, long begin, Effect<S> effect) {
        add(new Operation<>(name, effect, begin, System.nanoTime()));
    }

    /** Records an operation with an unknown outcome: it may take effect later, or never. */
    public void recordIndeterminate(String name, long begin, Effect<S> effect) {
        add(new Operation<>(name, effect, begin, NEVER));
    }

    synchronized void add(Operation<S> operation) {
        operations.add(operation);
    }

    /** Returns the operations in the order in which they were recorded. */
    public synchronized List<Operation<S>> operations() {
        return List.copyOf(operations);
    }

    /** Lists the operations by start time, one per line, with times in milliseconds. */
    @Override
    public String toString() {
        List<Operation<S>> all = Search.sorted(operations());
        StringBuilder text = new StringBuilder();
        for (Operation<S> operation : all) {
            long begin = (operation.begin() - all.get(0).begin()) / 1_000_000;
            String end = operation.end() == NEVER
                    ? "?"
                    : "" + (operation.end() - all.get(0).begin()) / 1_000_000;
            text.append(begin + " to " + end + ": " + operation.name() + "\n");
        }
        return text.toString();
    }

    /**
     * Returns whether there is a sequential order that is consistent with all recorded operations.
     *
     * @param first the initial state
     */
    public boolean isLinearizable(S first) {
        return new Search<>(operations()).canLinearize(new BitSet(), 0, first);
    }

    private static final class Search<S> {
        private record Place<S>(BitSet done, S state) {}

        private final List<Operation<S>> operations;
        private final long certain;
        private final Set<Place<S>> tried = new HashSet<>();

        Search(List<Operation<S>> operations) {
            this.operations = sorted(operations);
            this.certain = operations.stream()
                    .filter(operation -> operation.end() != NEVER)
                    .count();
        }

        private static <S> List<Operation<S>> sorted(List<Operation<S>> operations) {
            return operations.stream()
                    .sorted(Comparator.comparingLong(Operation::begin))
                    .toList();
        }

        boolean canLinearize(BitSet done, long certainDone, S state) {
            if (certainDone == certain) {
                return true;
            }
            if (!tried.add(new Place<>((BitSet) done.clone(), state))) {
                return false;
            }
            long firstEnd = NEVER;
            for (int i = done.nextClearBit(0); i < operations.size(); i = done.nextClearBit(i + 1)) {
                firstEnd = Math.min(firstEnd, operations.get(i).end());
            }
            for (int i = done.nextClearBit(0); i < operations.size(); i = done.nextClearBit(i + 1)) {
                Operation<S> operation = operations.get(i);
                Optional<S> next = operation.begin() > firstEnd
                        ? Optional.empty()
                        : operation.effect().on(state);
                if (next.isPresent()) {
                    done.set(i);
                    if (canLinearize(done, certainDone + (operation.end() == NEVER ? 0 : 1), next.get())) {
                        return true;
                    }
                    done.clear(i);
                }
            }
            return false;
        }
    }
}
