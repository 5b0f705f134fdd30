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
    public void close() throws IOException {
        try {
            super.close(); // first, because a blocked write holds the output's lock
        } finally {
            input.buffer = NONE;
            output.discard();
        }
    }

    /** The size of the allocated buffers, in bytes. */
    int allocated() {
        synchronized (output) {
            return input.buffer.length + output.buffer.length;
        }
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

    /** The buffered input. It needs no locking, because JSSE allows only one thread to read at a time. */
    private final class Input extends BulkInputStream {

        private volatile byte[] buffer = NONE; // any thread can close the socket
        private int start;
        private int end;

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            byte[] data = buffer;
            if (start == end || data.length == 0) {
                InputStream tcp = BufferedSocket.super.getInputStream(); // fails if the socket is closed
                if ((data.length == 0 && length < LARGE) || length == 0) {
                    return tcp.read(into, offset, length);
                }
                if (data.length == 0) {
                    data = new byte[BUFFER];
                    buffer = data;
                }
                int count = tcp.read(data);
                if (count < 0) {
                    return count;
                }
                start = 0;
                end = count;
            }
            int count = Math.min(length, end - start);
            System.arraycopy(data, start, into, offset, count);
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
            buffer = buffer.length == 0 ? new byte[BUFFER] : buffer;
            holding = true;
        }

        synchronized void release() throws IOException {
            holding = false;
            send();
        }

        /** Keeps held data, so that {@link #release} reports the failure to send it. */
        synchronized void discard() {
            if (filled == 0) {
                buffer = NONE;
            }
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
