package org.bowline.shell.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.ClosedChannelException;

/**
 * A channel backed by two streams that the caller owns. Closing the channel only disables writing. Reading continues
 * until the client disconnects, because a slow client would otherwise lose the end of its output.
 */
class StreamChannel implements ByteChannel {
    private final InputStream in;
    private final OutputStream out;
    private volatile boolean open = true;

    StreamChannel(InputStream in, OutputStream out) {
        this.in = in;
        this.out = out;
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        int count = in.read(into.array(), into.arrayOffset() + into.position(), into.remaining());
        into.position(into.position() + Math.max(count, 0));
        return count;
    }

    @Override
    public synchronized int write(ByteBuffer from) throws IOException {
        if (!open) {
            throw new ClosedChannelException();
        }
        int count = from.remaining();
        out.write(from.array(), from.arrayOffset() + from.position(), count);
        out.flush();
        from.position(from.limit());
        return count;
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    /** Never blocks, so a write may still be in progress when this returns. */
    @Override
    public void close() {
        open = false;
    }

    /** Closes the channel after any write in progress has finished. */
    synchronized void release() {
        close();
    }
}
