package org.bowline.api.transport;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/** Reads and writes messages that begin with their length, as most protocols have them. */
public final class Frames {
    private static final int FIRST_SIZE = 8 << 10; // bytes

    private Frames() {}

    /** The frame for a message. */
    public static byte[] of(byte[] message) {
        return ByteBuffer.allocate(Integer.BYTES + message.length)
                .putInt(message.length)
                .put(message)
                .array();
    }

    /** The frame for a message that consists of one byte for its kind, and a payload. */
    public static byte[] of(byte kind, byte[] payload) {
        return ByteBuffer.allocate(Integer.BYTES + 1 + payload.length)
                .putInt(1 + payload.length)
                .put(kind)
                .put(payload)
                .array();
    }

    /** Sends a message as one frame, and flushes. */
    public static void send(Channel channel, byte[] message) throws IOException {
        channel.output().write(of(message));
        channel.output().flush();
    }

    /**
     * As {@link #read}, for a frame that must come.
     *
     * @param limit for the whole frame
     * @throws EOFException if the peer has closed the channel
     */
    public static byte[] receive(Channel channel, int most, Duration limit) throws IOException {
        return read(channel, new DeadlineInput(channel, limit), most)
                .orElseThrow(() -> new EOFException("the peer closed the connection"));
    }

    /**
     * Waits for the next frame: four bytes of length, big endian, then so many bytes. Memory is taken as they arrive,
     * whatever length was announced, and counts for the channel ({@link Channel#holds}) until its next frame is read.
     *
     * @param in the channel's input, or a stream that reads from it
     * @param most bytes that the frame may have
     * @return empty at the end of the stream
     * @throws IOException if the frame is empty, longer, or cut
     */
    public static Optional<byte[]> read(Channel channel, InputStream in, int most) throws IOException {
        channel.holds(0);
        byte[] head = in.readNBytes(Integer.BYTES);
        if (head.length < Integer.BYTES) {
            return Optional.empty();
        }
        int length = ByteBuffer.wrap(head).getInt();
        if (length < 1 || length > most) {
            throw new IOException("invalid frame of " + length + " bytes on " + channel.protocol()
                    + ", expected at least 1 and at most " + most);
        }
        byte[] frame = new byte[0];
        for (int filled = 0; filled < length; filled = frame.length) {
            int size = Math.min(length, Math.max(FIRST_SIZE, 2 * filled));
            channel.holds(size);
            frame = Arrays.copyOf(frame, size);
            if (in.readNBytes(frame, filled, size - filled) < size - filled) {
                throw new EOFException("the frame is truncated");
            }
        }
        return Optional.of(frame);
    }
}
