package org.bowline.content.wire;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.bowline.content.chunk.ChunkEncoding;

/**
 * One frame of {@code content/1}. The side that opened the channel sends any number of pipelined requests, and the
 * other side responds in order.
 *
 * <p>Frame layout, big-endian: kind (1 byte), flags (1), zero (2), request id (4), payload length (4), payload.
 *
 * <ul>
 *   <li>{@link #GET_MANIFEST}: the payload is the manifest's SHA-256.
 *   <li>{@link #GET_CHUNK}: the chunk's SHA-256, followed by each base chunk's hash. The flags specify the best
 *       encoding that the client accepts, and may include {@link #WAIT}.
 *   <li>{@link #GET_UPLOAD}: the number of a running upload (8 bytes), and how many of its chunks the client already
 *       knows (8). The response lists the next chunks.
 *   <li>A response consists of {@link #DATA} frames whose flags specify the encoding. The final frame has the
 *       {@link #LAST} flag, and is sent only after the data has been verified. Otherwise {@link #NOT_HERE} ends the
 *       response, or {@link #AGAIN} restarts it. {@link #UNKNOWN} is the response to an unsupported request.
 * </ul>
 *
 * @param kind the frame type
 * @param flags see above
 * @param id the request id
 * @param length the payload length in bytes
 */
record ContentFrame(int kind, int flags, int id, int length) {
    static final int GET_MANIFEST = 1;
    static final int GET_CHUNK = 2;
    static final int GET_UPLOAD = 3;
    static final int DATA = 17;
    static final int NOT_HERE = 18;
    static final int UNKNOWN = 19;
    static final int AGAIN = 20;

    /** Response flag: this is the final frame. */
    static final int LAST = 1;
    /** Request flag: if the chunk has not arrived yet, forward it when it does. */
    static final int WAIT = 1;
    /** Flag: the data is compressed; see {@link ChunkEncoding}. */
    static final int COMPRESSED = 0x10;
    /** Response flag: compressed against the base chunks of the request. */
    static final int DIFFERENCE = 0x20;
    /** The mask of all encoding flags, including those reserved for later releases. */
    static final int ENCODING = 0xf0;

    /** The maximum number of times that a response may restart. */
    static final int MAX_AGAIN = 3;

    static final int HEAD = 12; // bytes
    /** The maximum payload in bytes. It is small so that bulk transfers never block a connection for long. */
    static final int MAX_PAYLOAD = 128 << 10;

    /** Returns the response flags for an encoding. */
    static int flags(ChunkEncoding encoding) {
        return (encoding.compressed() ? COMPRESSED : 0) | (encoding.bases().isEmpty() ? 0 : DIFFERENCE);
    }

    /**
     * Writes a frame. The payload must already be in {@code frame}, after {@link #HEAD} bytes reserved for the header.
     */
    static void write(OutputStream out, byte[] frame, int kind, int flags, int id, int length) throws IOException {
        ByteBuffer.wrap(frame)
                .put((byte) kind)
                .put((byte) flags)
                .putShort((short) 0)
                .putInt(id)
                .putInt(length);
        out.write(frame, 0, HEAD + length);
    }

    /**
     * Reads a frame header. The caller reads the payload.
     *
     * @throws EOFException if the channel ends before a complete header
     */
    static ContentFrame read(DataInputStream in) throws IOException {
        ByteBuffer head = ByteBuffer.allocate(HEAD);
        in.readFully(head.array());
        ContentFrame frame = new ContentFrame(head.get(0) & 0xff, head.get(1) & 0xff, head.getInt(4), head.getInt(8));
        if (frame.length < 0 || frame.length > MAX_PAYLOAD) {
            throw new IOException("Invalid frame length: " + frame.length + " bytes");
        }
        return frame;
    }

    boolean has(int flag) {
        return (flags & flag) != 0;
    }
}
