package org.bowline.itests.scale;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.bowline.api.Actor;
import org.bowline.api.Subscription;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Slice;

/**
 * Measures how long a change takes to reach all hosts. Each host is observed through the same APIs that its modules
 * use.
 */
final class ChangeLatency {
    /** A marker value whose propagation is measured. */
    record Mark(long number) {}

    private static final String SLICE = "scale";
    private static final String KEY = "scale";
    private static final long LIMIT_SECONDS = 30;

    private static final int MAX_PAUSE = 300_000_000; // ns

    private final Random random = new Random(1); // so that changes do not coincide with a timer
    private long number;

    /** Whether a host has the change. */
    private interface Check {
        boolean at(InProcessAgent host);
    }

    private interface GroupWatch {
        Subscription on(InProcessAgent host, Runnable changed);
    }

    private interface Action {
        void run() throws IOException;
    }

    /** Commits changes on the leader, and returns how long each took to reach all the given hosts. */
    Timings commits(InProcessAgent leader, List<InProcessAgent> watching, int times) throws IOException {
        Slice<Mark> slice = leader.group().slice(SLICE, Mark.class);
        Timings taken = new Timings();
        for (int i = 0; i < times; i++) {
            Mark mark = new Mark(++number);
            taken.add(untilAll(
                    watching,
                    (host, changed) -> host.group().watch(changed),
                    host -> host.group().slice(SLICE, Mark.class).get(KEY).stream()
                            .anyMatch(entry -> entry.value().equals(mark)),
                    () -> leader.group().commit(Commit.of(Actor.SYSTEM, slice.put(KEY, mark)))));
        }
        return taken;
    }

    /** Changes one host's presence repeatedly, and returns how long each change took to reach all the given hosts. */
    Timings presence(InProcessAgent speaker, List<InProcessAgent> watching, int times) throws IOException {
        Timings taken = new Timings();
        for (int i = 0; i < times; i++) {
            String said = "mark " + ++number;
            taken.add(untilAll(
                    watching,
                    (host, changed) -> host.presence().watch(changed),
                    host -> Objects.requireNonNull(host.presence().reports().get(speaker.id())).text(KEY).stream()
                            .anyMatch(said::equals),
                    () -> speaker.presence().publish(KEY, said.getBytes(StandardCharsets.UTF_8))));
        }
        return taken;
    }

    private double untilAll(List<InProcessAgent> watching, GroupWatch watch, Check check, Action change)
            throws IOException {
        LockSupport.parkNanos(random.nextLong(MAX_PAUSE));
        CountDownLatch left = new CountDownLatch(watching.size());
        List<Subscription> watches = new ArrayList<>();
        for (InProcessAgent host : watching) {
            AtomicBoolean seen = new AtomicBoolean();
            watches.add(watch.on(host, () -> {
                if (!seen.get() && check.at(host) && !seen.getAndSet(true)) {
                    left.countDown();
                }
            }));
        }
        long began = System.nanoTime();
        change.run();
        try {
            if (!left.await(LIMIT_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException(left.getCount() + " hosts did not see a change");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            watches.forEach(Subscription::close);
        }
        return (System.nanoTime() - began) / 1e6;
    }

    /** Whether the host has received the latest marker. */
    boolean isUpToDate(InProcessAgent host) {
        return host.group().slice(SLICE, Mark.class).get(KEY).stream()
                .anyMatch(entry -> entry.value().number() == number);
    }
}
