package org.bowline.base.shell;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * A message between {@code bin/bowline} and the shell server: a type letter, a four-byte big-endian length, and the
 * payload. There is no version negotiation and a remote client may run another release, so the meaning of a letter must
 * never change.
 *
 * @param type one of the constants in this class
 * @param bytes the payload, which must not be modified
 */
public record ShellFrame(char type, byte[] bytes) {
    /** The client's first frame: a JSON description of its terminal, files and command. */
    public static final char HELLO = 'H';

    /** Typed or piped input from the client. An empty payload marks the end of the input. */
    public static final char DATA = 'D';

    /** The size of the client's terminal: two bytes for the columns and two for the rows. */
    public static final char WINDOW = 'W';

    /** An empty frame that a remote client can send at any time to prevent an idle timeout. */
    public static final char KEEP_ALIVE = 'K';

    /** Standard output from the server. */
    public static final char OUT = 'O';

    /** Standard error output from the server. */
    public static final char ERROR = 'E';

    /**
     * Asks a single-command client to send the next {@link #DATA} frame. Input is sent only on request, so a command
     * that reads nothing does not consume the calling script's input.
     */
    public static final char READ = 'R';

    /**
     * Asks the client to answer subsequent {@link #READ} requests with data from one of the files listed in its hello
     * frame.
     */
    public static final char FILE = 'F';

    /** Asks a single-command client to turn off terminal echo because the user is about to type a secret. */
    public static final char QUIET = 'Q';

    /**
     * Names a command that continues the current one if the connection ends without {@link #EXIT}. Its words are
     * separated by zero bytes.
     */
    public static final char RESUME = 'C';

    /** The server's last frame, which contains the four-byte exit code. */
    public static final char EXIT = 'X';

    /** The maximum payload size in bytes. It also limits the length of a command line. */
    public static final int MAX_LENGTH = 1 << 20;

    private static final int HEADER = 5; // bytes

    /** Returns a frame that contains the text in UTF-8. */
    public static ShellFrame of(char type, String text) {
        return new ShellFrame(type, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the frame that ends a session with the given exit code. */
    public static ShellFrame exit(int code) {
        return new ShellFrame(EXIT, ByteBuffer.allocate(4).putInt(code).array());
    }

    /** Reads the next frame, skipping keep-alives. Returns empty once the peer has closed the connection. */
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

    /** Writes the whole frame. Blocks while the peer is not reading. */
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
