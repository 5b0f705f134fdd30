package org.bowline.shell.server;

import java.io.InterruptedIOException;
import org.bowline.base.io.BulkInputStream;
import org.bowline.base.shell.ShellFrame;
import org.jspecify.annotations.Nullable;

/** The standard input of a client that runs a single command. Data is requested only when the command reads it. */
final class RemoteInput extends BulkInputStream {
    private static final byte[] END = {};

    private final FrameWriter writer;
    // guarded by this
    private byte @Nullable [] received;
    private boolean aborted;
    private boolean requested;
    private int position;

    RemoteInput(FrameWriter writer) {
        this.writer = writer;
    }

    /** Accepts data from the client. An empty array marks the end of input. */
    @SuppressWarnings("ReferenceEquality") // END is a marker
    synchronized void receive(byte[] bytes) {
        if (received != END) {
            received = bytes.length == 0 ? END : bytes;
            position = 0;
            requested = false;
            notifyAll();
        }
    }

    /** Returns whether the input has ended, for example with Ctrl-D. */
    @SuppressWarnings("ReferenceEquality") // END is a marker
    synchronized boolean hasEnded() {
        return received == END;
    }

    /** Makes further reads fail, unless the input is complete. A command must not mistake a part for the whole. */
    synchronized void abort() {
        aborted = true;
        notifyAll();
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // END is a marker
    public synchronized int read(byte[] into, int offset, int length) throws InterruptedIOException {
        if (length == 0) {
            return 0;
        }
        byte[] bytes = await();
        if (bytes == END) {
            return -1;
        }
        int count = Math.min(length, bytes.length - position);
        System.arraycopy(bytes, position, into, offset, count);
        position += count;
        if (position == bytes.length) {
            received = null;
        }
        return count;
    }

    private byte[] await() throws InterruptedIOException {
        while (received == null) {
            if (aborted) {
                throw new ClientGoneException();
            }
            if (!requested) {
                requested = true;
                writer.put(new ShellFrame(ShellFrame.READ, END));
            }
            try {
                wait();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while reading standard input");
            }
        }
        return received;
    }
}
