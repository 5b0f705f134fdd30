package org.bowline.base.shell;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * One message between {@code bin/bowline} and the shell server: a letter, four bytes of length (big-endian), the bytes.
 * There is no negotiation; a client on another machine may be of another release, so letters keep their meaning.
 *
 * @param type one of the letters below
 * @param bytes what it carries; never changed after
 */
public record ShellFrame(char type, byte[] bytes) {
    /** From the client, first and once: its terminal, its files and its command, as JSON. */
    public static final char HELLO = 'H';

    /** From the client: bytes typed or piped in; none of them means the end of input. */
    public static final char DATA = 'D';

    /** From the client: the terminal's size, two bytes of columns and two of rows. */
    public static final char WINDOW = 'W';

    /** From a client on another machine, at any time: nothing, so that its connection is not closed as idle. */
    public static final char KEEP_ALIVE = 'K';

    /** From the server: bytes for standard output. */
    public static final char OUT = 'O';

    /** From the server: bytes for standard error. */
    public static final char ERROR = 'E';

    /**
     * From the server to a client with one command: send standard input up to the next {@link #DATA}. So a command that
     * reads nothing takes nothing from the script that called it.
     */
    public static final char READ = 'R';

    /** From the server: answer {@link #READ} from now on with this file, which the hello has offered. */
    public static final char FILE = 'F';

    /** From the server to a client with one command: a secret is about to be typed, so turn off the echo. */
    public static final char QUIET = 'Q';

    /** From the server, last: the exit code, four bytes. */
    public static final char EXIT = 'X';

    /** The longest payload, in bytes. It limits a command line with its arguments. */
    public static final int MAX_LENGTH = 1 << 20;

    private static final int HEADER = 5; // bytes

    /** A frame with that text in UTF-8. */
    public static ShellFrame of(char type, String text) {
        return new ShellFrame(type, text.getBytes(StandardCharsets.UTF_8));
    }

    /** The last frame of a server. */
    public static ShellFrame exit(int code) {
        return new ShellFrame(EXIT, ByteBuffer.allocate(4).putInt(code).array());
    }

    /** Waits for the next frame; empty once the other end has closed. */
    public static Optional<ShellFrame> read(ReadableByteChannel socket) throws IOException {
        Optional<ShellFrame> frame;
        do {
            frame = readAny(socket);
        } while (frame.isPresent() && frame.get().type() == KEEP_ALIVE);
        return frame;
    }

    private static Optional<ShellFrame> readAny(ReadableByteChannel socket) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(HEADER);
        if (!fill(socket, header)) {
            return Optional.empty();
        }
        char type = (char) header.get();
        int length = header.getInt();
        if (length < 0 || length > MAX_LENGTH) {
            throw new IOException("invalid frame of " + length + " bytes, expected at most " + MAX_LENGTH);
        }
        ByteBuffer payload = ByteBuffer.allocate(length);
        if (!fill(socket, payload)) {
            throw new EOFException("the connection was closed in the middle of a frame");
        }
        return Optional.of(new ShellFrame(type, payload.array()));
    }

    /** Writes it whole; waits while the other end does not read. */
    public void write(WritableByteChannel socket) throws IOException {
        ByteBuffer all = ByteBuffer.allocate(HEADER + bytes.length);
        all.put((byte) type).putInt(bytes.length).put(bytes).flip();
        while (all.hasRemaining()) {
            socket.write(all);
        }
    }

    private static boolean fill(ReadableByteChannel socket, ByteBuffer buffer) throws IOException {
        while (buffer.hasRemaining()) {
            if (socket.read(buffer) < 0) {
                if (buffer.position() > 0) {
                    throw new EOFException("the connection was closed in the middle of a frame");
                }
                return false;
            }
        }
        buffer.flip();
        return true;
    }
}
