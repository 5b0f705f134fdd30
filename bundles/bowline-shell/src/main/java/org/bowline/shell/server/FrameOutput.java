package org.bowline.shell.server;

import java.io.ByteArrayOutputStream;
import org.bowline.base.shell.ShellFrame;

/** Collects bytes and sends them as frames of one type. Safe for use by any thread. */
final class FrameOutput extends ByteArrayOutputStream {
    private static final int FULL = 16 << 10; // bytes

    private final FrameWriter writer;
    private final char type;

    FrameOutput(FrameWriter writer, char type) {
        this.writer = writer;
        this.type = type;
    }

    @Override
    public synchronized void write(int b) {
        super.write(b);
        flushIfFull();
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        for (int done = 0; done < length; done += FULL) { // a client limits the length of a frame
            super.write(bytes, offset + done, Math.min(FULL, length - done));
            flushIfFull();
        }
    }

    private void flushIfFull() {
        if (size() >= FULL) {
            flush();
        }
    }

    @Override
    public synchronized void flush() {
        if (size() > 0) {
            byte[] bytes = toByteArray();
            reset(); // first: what cannot be sent is not tried again
            writer.put(new ShellFrame(type, bytes));
        }
    }

    /** Only flushes: the connection ends with the session. */
    @Override
    public void close() {
        flush();
    }
}
