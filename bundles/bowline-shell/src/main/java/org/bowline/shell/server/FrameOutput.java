package org.bowline.shell.server;

import java.io.ByteArrayOutputStream;
import org.bowline.base.shell.ShellFrame;

/** Buffers bytes and sends them as frames of a single type. Thread-safe. */
final class FrameOutput extends ByteArrayOutputStream {
    private static final int MAX_FRAME = 16 << 10; // bytes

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
        for (int done = 0; done < length; done += MAX_FRAME) { // clients limit the frame length
            super.write(bytes, offset + done, Math.min(MAX_FRAME, length - done));
            flushIfFull();
        }
    }

    private void flushIfFull() {
        if (size() >= MAX_FRAME) {
            flush();
        }
    }

    @Override
    public synchronized void flush() {
        if (size() > 0) {
            byte[] bytes = toByteArray();
            reset(); // reset first, so that a failed write is not retried
            writer.put(new ShellFrame(type, bytes));
        }
    }

    /** Flushes the buffer without closing the connection, which stays open until the session ends. */
    @Override
    public void close() {
        flush();
    }
}
