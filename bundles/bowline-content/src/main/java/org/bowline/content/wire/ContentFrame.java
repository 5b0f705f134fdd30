package org.bowline.content.wire;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.bowline.content.chunk.ChunkEncoding;

/**
 * One frame of {@code content/1}. The side that opened the channel asks, as often as it likes and without waiting; the
 * other answers the questions in their order.
 *
 * <p>A frame, big endian: kind (1 byte), flags (1), zero (2), number of the question (4), length of the payload (4),
 * payload.
 *
 * <ul>
 *   <li>{@link #GET_MANIFEST}: the payload is its SHA-256.
 *   <li>{@link #GET_CHUNK}: its SHA-256, then that of each base. The flags name the best encoding that the asker reads,
 *       and may include {@link #WAIT}.
 *   <li>{@link #GET_UPLOAD}: the number of a running upload (8 bytes), and how many of its chunks the asker knows (8).
 *       The answer lists the next ones.
 *   <li>An answer is {@link #DATA} as often as needed, the last with {@link #LAST}. Its flags name its encoding. A host
 *       sends the last frame only after it has verified the bytes; else {@link #NOT_HERE} ends the answer, or
 *       {@link #AGAIN} begins it anew. {@link #UNKNOWN} answers a question that this release does not know.
 * </ul>
 *
 * @param kind what it is
 * @param flags see above
 * @param id of the question
 * @param length of the payload in bytes
 */
record ContentFrame(int kind, int flags, int id, int length) {
    static final int GET_MANIFEST = 1;
    static final int GET_CHUNK = 2;
    static final int GET_UPLOAD = 3;
    static final int DATA = 17;
    static final int NOT_HERE = 18;
    static final int UNKNOWN = 19;
    static final int AGAIN = 20;

    /** Flag of an answer: it ends with this frame. */
    static final int LAST = 1;
    /** Flag of a question: if the chunk is not there yet, pass it on when it arrives. */
    static final int WAIT = 1;
    /** Flag: compressed, see {@link ChunkEncoding}. */
    static final int COMPRESSED = 0x10;
    /** Flag of an answer: compressed with the bases of the question. */
    static final int DIFFERENCE = 0x20;
    /** All flags that name encodings, also those of later releases. */
    static final int ENCODING = 0xf0;

    /** How often one answer may begin anew. */
    static final int MAX_AGAIN = 3;

    static final int HEAD = 12; // bytes
    /** Bytes of payload that a frame may have: small, so that bulk never blocks a line for long. */
    static final int MAX_PAYLOAD = 128 << 10;

    /** The flags of an answer in that encoding. */
    static int flags(ChunkEncoding encoding) {
        return (encoding.compressed() ? COMPRESSED : 0) | (encoding.bases().isEmpty() ? 0 : DIFFERENCE);
    }

    /** Writes a frame whose payload lies in {@code frame} already, behind {@link #HEAD} free bytes. */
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
     * Reads a head; the caller reads the payload.
     *
     * @throws EOFException if the channel ends before one
     */
    static ContentFrame read(DataInputStream in) throws IOException {
        ByteBuffer head = ByteBuffer.allocate(HEAD);
        in.readFully(head.array());
        ContentFrame frame = new ContentFrame(head.get(0) & 0xff, head.get(1) & 0xff, head.getInt(4), head.getInt(8));
        if (frame.length < 0 || frame.length > MAX_PAYLOAD) {
            throw new IOException("frame of " + frame.length + " bytes");
        }
        return frame;
    }

    boolean has(int flag) {
        return (flags & flag) != 0;
    }
}
