package org.bowline.group.raft;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.api.transport.Channel;
import org.bowline.base.thread.NamedThreads;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out at the start of a voter whether it is a copy of a machine that runs. Two that vote as one can make two
 * leaders, and what the copy of a leader accepts reaches nobody. So it asks others whom they hear; until they answered,
 * or are known to be off, this host decides nothing, and the group's channels, which it opens through this, wait.
 *
 * <p>Owns a thread for each host that is asked, {@code bowline-copy-check}, until one answers, for two minutes at most.
 */
public final class CopyCheck implements Peers, Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(CopyCheck.class);

    /** Hosts speak once a second: who was silent for so long has ended. */
    private static final long ENDED = 3000; // ms

    /** Who spoke so long after the first answer runs; a last word may be read late. */
    private static final long RUNS = 1500; // ms

    private static final Duration ANSWER = Duration.ofSeconds(5);

    /** For so long this host's own transports may be starting: who does not answer may be there. */
    private static final long STARTING = Duration.ofSeconds(1).toNanos();

    private static final long LIMIT = Duration.ofSeconds(10).toNanos();
    private static final long PAUSE = 250; // ms
    private static final long LONGEST_PAUSE = 10_000; // ms
    private static final int MOST = 8; // hosts that are asked

    /** Who is off for longer may never return; presence finds out if it does. */
    private static final long PATIENCE = Duration.ofMinutes(2).toNanos();

    private final Peers peers;
    private final Presence presence;
    private final byte[] boot;
    private final CountDownLatch settled = new CountDownLatch(1);
    private volatile long begun; // nanoTime; 0 before
    private volatile int asked;
    private final Set<HostId> tried = ConcurrentHashMap.newKeySet(); // they told, or did not answer
    private final Set<HostId> tellers = ConcurrentHashMap.newKeySet(); // they hear another start

    /** @param bootId of this start */
    public CopyCheck(Peers peers, Presence presence, String bootId) {
        this.peers = peers;
        this.presence = presence;
        this.boot = bootId.getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * Begins to ask, once; does not wait.
     *
     * @param others who hear this host themselves
     */
    public void begin(String group, Set<HostId> others) {
        if (begun != 0) {
            return; // the group is being opened again
        }
        List<HostId> some = others.stream().limit(MOST).toList();
        begun = System.nanoTime() | 1;
        asked = some.size();
        for (HostId other : some) {
            NamedThreads.start("bowline-copy-check", () -> ask(group, other));
        }
    }

    private void ask(String group, HostId other) {
        long firstAnswer = 0; // nanoTime
        long pause = PAUSE;
        try (RaftChannelPool channels = new RaftChannelPool(peers, group, revision -> {})) {
            do {
                try {
                    byte[] answer = channels.call(other, RaftFrame.HEARD, boot, ANSWER);
                    if (answer.length != Long.BYTES) {
                        throw new IOException("an answer of " + answer.length + " bytes");
                    }
                    firstAnswer = firstAnswer == 0 ? System.nanoTime() : firstAnswer;
                    evaluate(other, ByteBuffer.wrap(answer).getLong(), firstAnswer);
                    pause = PAUSE;
                } catch (IOException e) {
                    LOG.debug("{} does not say whom it hears", other, e);
                    // A host that has answered hears another start. One broken channel must not end the wait for it.
                    if (System.nanoTime() - begun > STARTING) {
                        if (firstAnswer == 0) {
                            tried.add(other);
                        }
                        pause = Math.min(2 * pause, LONGEST_PAUSE);
                    }
                }
            } while (!settled.await(pause, TimeUnit.MILLISECONDS)
                    && !tellers.contains(other)
                    && System.nanoTime() - begun < PATIENCE);
            tried.add(other);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void evaluate(HostId told, long silence, long firstAnswer) {
        long asking = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - firstAnswer);
        if (silence > ENDED) {
            settled.countDown();
        } else if (asking - silence > RUNS) {
            withdraw(told);
        }
    }

    /** One alone is not believed: it could end the leadership of any host that starts. */
    private void withdraw(HostId told) {
        tellers.add(told);
        if (tellers.size() >= Math.max(2, asked / 2 + 1) && settled.getCount() > 0) {
            LOG.error("{} hear another machine with this host's key: it decides nothing", tellers);
            presence.withdraw();
            settled.countDown();
        }
    }

    /** The answer: for how long no other start of the asking host was heard. */
    static RaftFrame answer(RaftFrame question, @Nullable PresenceReport said) {
        String boot = new String(question.payload(), StandardCharsets.US_ASCII);
        boolean isOther = said != null && !said.bootId().startsWith(boot);
        long silence = isOther ? said.age().toMillis() : Long.MAX_VALUE;
        byte[] answer = ByteBuffer.allocate(Long.BYTES).putLong(silence).array();
        return new RaftFrame(RaftFrame.DONE, answer);
    }

    /** Whether this host is a copy; waits for the others at its start. */
    public boolean isCopy() throws InterruptedIOException {
        try {
            while (settled.getCount() > 0 && tried.size() < asked && System.nanoTime() - begun < LIMIT) {
                settled.await(20, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the agent ends");
        }
        return presence.isReplaced();
    }

    private void requireOriginal() throws IOException {
        if (isCopy()) {
            throw new IOException("another machine has this host's key and its place");
        }
    }

    @Override
    public Channel open(HostId member, String protocol) throws IOException {
        requireOriginal();
        return peers.open(member, protocol);
    }

    @Override
    public Channel open(Endpoint endpoint, HostId expected, String protocol, Duration timeout) throws IOException {
        requireOriginal();
        return peers.open(endpoint, expected, protocol, timeout);
    }

    /** Asks no more. */
    @Override
    public void close() {
        settled.countDown();
    }
}
