package org.bowline.transport.tls;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.net.Socket;
import org.bowline.base.io.BulkInputStream;
import org.bowline.base.io.BulkOutputStream;

/**
 * The TCP socket underneath TLS. JSSE makes one system call to write each 16 KiB record and two to read it, whereas
 * this socket makes one call for every four records. Buffers are not allocated until the first large message is
 * transferred, so idle channels do not pay for them.
 */
final class BufferedSocket extends Socket {

    private static final int BUFFER = 68 << 10; // bytes; 64 KiB plus the TLS overhead
    private static final int LARGE = 8 << 10; // bytes
    private static final byte[] NONE = {};

    /** A server socket that accepts connections as {@link BufferedSocket}s. */
    static final class Port extends ServerSocket {

        Port() throws IOException {}

        @Override
        public BufferedSocket accept() throws IOException {
            BufferedSocket socket = new BufferedSocket();
            implAccept(socket);
            return socket;
        }
    }

    private final Input input = new Input();
    private final Output output = new Output();

    @Override
    public InputStream getInputStream() {
        return input;
    }

    @Override
    public OutputStream getOutputStream() {
        return output;
    }

    /**
     * Closes the socket and drops its buffers. JSSE's socket has a finalizer, so everything that it references survives
     * even a full garbage collection once.
     */
    @Override
    public synchronized void close() throws IOException {
        try {
            super.close(); // first, because a blocked read or write holds its stream's lock
        } finally {
            input.discard();
            output.discard();
        }
    }

    /** The size of the allocated buffers, in bytes. Call it only while no thread reads or writes. */
    int allocated() {
        return input.buffer.length + output.buffer.length;
    }

    /** Writes to the TLS stream layered on this socket, and sends the resulting records in one batch. */
    void writeThrough(OutputStream tls, byte[] from, int offset, int length) throws IOException {
        if (length < 2 * LARGE) {
            tls.write(from, offset, length);
            return;
        }
        output.hold();
        try {
            tls.write(from, offset, length);
        } finally {
            output.release();
        }
    }

    /** The buffered input. JSSE allows only one thread to read at a time, but any thread can close the socket. */
    private final class Input extends BulkInputStream {

        private byte[] buffer = NONE;
        private int start;
        private int end;

        synchronized void discard() {
            buffer = NONE;
            start = end;
        }

        @Override
        public synchronized int read(byte[] into, int offset, int length) throws IOException {
            if (start == end) {
                InputStream tcp = BufferedSocket.super.getInputStream(); // fails if the socket is closed
                if ((buffer.length == 0 && length < LARGE) || length == 0) {
                    return tcp.read(into, offset, length);
                }
                buffer = buffer.length == 0 ? new byte[BUFFER] : buffer;
                int count = tcp.read(buffer);
                if (count < 0) {
                    return count;
                }
                start = 0;
                end = count;
            }
            int count = Math.min(length, end - start);
            System.arraycopy(buffer, start, into, offset, count);
            start += count;
            return count;
        }

        @Override
        public int available() throws IOException {
            return start < end
                    ? end - start
                    : BufferedSocket.super.getInputStream().available();
        }

        @Override
        public void close() throws IOException {
            BufferedSocket.this.close();
        }
    }

    /** The buffered output. It ignores flushes, because JSSE flushes after every record. */
    private final class Output extends BulkOutputStream {

        // Guarded by this.
        private byte[] buffer = NONE;
        private int filled;
        private boolean holding;

        synchronized void hold() {
            buffer = buffer.length == 0 && !isClosed() ? new byte[BUFFER] : buffer;
            holding = true;
        }

        synchronized void release() throws IOException {
            holding = false;
            send();
        }

        /** Keeps the count of held bytes, so that {@link #release} fails on the closed socket if any were lost. */
        synchronized void discard() {
            buffer = NONE;
        }

        private void send() throws IOException {
            int length = filled;
            filled = 0;
            if (length > 0) {
                BufferedSocket.super.getOutputStream().write(buffer, 0, length);
            }
        }

        @Override
        public synchronized void write(byte[] from, int offset, int length) throws IOException {
            if (holding && length <= buffer.length - filled) {
                System.arraycopy(from, offset, buffer, filled, length);
                filled += length;
            } else {
                send();
                BufferedSocket.super.getOutputStream().write(from, offset, length);
            }
        }

        @Override
        public void close() throws IOException {
            BufferedSocket.this.close();
        }
    }
}
