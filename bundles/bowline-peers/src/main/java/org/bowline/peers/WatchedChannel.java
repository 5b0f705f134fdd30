package org.bowline.peers;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.function.Consumer;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.ForwardingChannel;
import org.bowline.api.transport.Transport;
import org.bowline.base.io.BulkOutputStream;

/** A channel that measures how long its write has been waiting, and calls back when it closes. */
final class WatchedChannel extends ForwardingChannel {
    /** A larger write is done in pieces of so many bytes, so that a slow peer is not a stuck one. */
    private static final int PIECE = 64 << 10;

    private final Transport via;
    private final Consumer<WatchedChannel> closed;
    private final Holding holding;
    private final OutputStream output = new WatchedOutput();
    private final long opened = System.nanoTime();
    private volatile boolean dialled;
    private volatile long writingSince; // nanoTime, never 0 while writing
    private volatile Duration longestRead = Duration.ZERO; // zero: no limit
    private volatile Duration longestLife = Duration.ZERO; // zero: no limit
    private volatile int read; // bytes in memory, as its reader said last
    private volatile int unread; // bytes that the transport holds, as they were counted last

    /** Called with the memory that the peer's messages take. */
    interface Holding {
        /** @throws IOException if the channel has to close */
        void hold(WatchedChannel channel, long bytes) throws IOException;
    }

    /** @param closed called at every close, which may be more than once */
    WatchedChannel(Channel channel, Transport via, Consumer<WatchedChannel> closed, Holding holding) {
        super(channel);
        this.via = via;
        this.closed = closed;
        this.holding = holding;
    }

    Transport via() {
        return via;
    }

    /** This host dialled it, and was accepted. */
    void dialled() {
        dialled = true;
    }

    /**
     * Whether it is to be dialled again over that transport: this host dialled it over another one. Pairing is short
     * and has one try, so it is never moved.
     */
    boolean movesTo(String transport) {
        return dialled && !protocol().startsWith("pair/") && !via.name().equals(transport);
    }

    /** Bounds every read, whatever the handler asks for, and the life of the channel; zero is no limit. */
    void restrict(Duration read, Duration life) throws IOException {
        longestRead = read;
        longestLife = life;
        readTimeout(read);
    }

    /** Whether the present write has waited for longer than that. */
    boolean stuck(Duration limit) {
        long since = writingSince;
        return since != 0 && System.nanoTime() - since > limit.toNanos();
    }

    /** Whether the channel has lived longer than it may. */
    boolean outlived() {
        return outlived(longestLife);
    }

    /** Whether the channel has lived longer than that; zero is no limit. */
    boolean outlived(Duration life) {
        return !life.isZero() && System.nanoTime() - opened > life.toNanos();
    }

    @Override
    public OutputStream output() {
        return output;
    }

    @Override
    public void readTimeout(Duration timeout) throws IOException {
        Duration longest = longestRead;
        boolean over = timeout.isZero() || timeout.compareTo(longest) > 0;
        channel.readTimeout(!longest.isZero() && over ? longest : timeout);
    }

    @Override
    public void holds(int bytes) throws IOException {
        read = bytes;
        holding.hold(this, (long) bytes + unread);
    }

    /** Counts what has arrived and waits in the transport: its handler may never read it. */
    void countUnread() throws IOException {
        int waiting = channel.input().available();
        if (waiting != unread) {
            unread = waiting;
            holding.hold(this, (long) read + waiting);
        }
    }

    @Override
    public void close() {
        closed.accept(this);
        channel.close();
    }

    @Override
    public String toString() {
        return protocol() + " with " + peer() + " at " + remote();
    }

    private final class WatchedOutput extends BulkOutputStream {

        @Override
        public void write(byte[] from, int off, int len) throws IOException {
            for (int done = 0; done < len; done += PIECE) {
                writingSince = System.nanoTime() | 1;
                try {
                    channel.output().write(from, off + done, Math.min(PIECE, len - done));
                } finally {
                    writingSince = 0;
                }
            }
        }

        @Override
        public void flush() throws IOException {
            writingSince = System.nanoTime() | 1;
            try {
                channel.output().flush();
            } finally {
                writingSince = 0;
            }
        }

        @Override
        public void close() throws IOException {
            channel.output().close();
        }
    }
}
