package org.bowline.group.raft;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.Frames;

/**
 * One message of {@code raft/1}: four bytes length of what follows, one byte kind, payload. Each request is answered,
 * in order, by {@link #DONE} or a refusal.
 */
record RaftFrame(byte kind, byte[] payload) {
    /** Ratis's own requests; the payload is its protobuf message. */
    static final byte APPEND = 1;

    static final byte VOTE = 2;
    static final byte SNAPSHOT = 3;
    static final byte ELECT = 4;

    /** Payload: client id (16 bytes), call id (8), entry; answered with the revision (8). */
    static final byte COMMIT = 5;

    /** Payload: a host id; answered with one byte: 1 if that host is a voter, or is to be one. */
    static final byte KNOWS = 6;

    /** Payload: the boot id of the asking host; answered with the time (8, ms) since another start of it was heard. */
    static final byte HEARD = 7;

    static final byte DONE = 64;

    /** The asked host failed; the payload says how. */
    static final byte FAILED = 65;

    /**
     * The asked host does not know the asking one as a voter, and reads nothing of it; payload: the revision (8) at
     * which it does not, and the group in which.
     */
    static final byte NOT_A_VOTER = 66;

    /** Bytes that a frame may have: a piece of a snapshot, the largest of all, and some more. */
    static final int MAX_LENGTH = 2 << 20;

    static RaftFrame failed(String how) {
        return new RaftFrame(FAILED, how.getBytes(StandardCharsets.UTF_8));
    }

    static RaftFrame notAVoter(String group, long revision) {
        byte[] name = group.getBytes(StandardCharsets.US_ASCII);
        ByteBuffer payload = ByteBuffer.allocate(Long.BYTES + name.length);
        return new RaftFrame(NOT_A_VOTER, payload.putLong(revision).put(name).array());
    }

    /**
     * At which revision the asked host does not know the asking one; 0 if it decides in another group: after a takeover
     * both may have left each other's.
     */
    long disowned(String group) {
        ByteBuffer said = ByteBuffer.wrap(payload);
        boolean whole = said.remaining() > Long.BYTES;
        long revision = whole ? said.getLong() : 0;
        return StandardCharsets.US_ASCII.decode(said).toString().equals(group) ? revision : 0;
    }

    /** Writes the frame in one go. */
    void write(OutputStream out) throws IOException {
        out.write(Frames.of(kind, payload));
        out.flush();
    }

    /** Waits for the next frame; empty at the end of the stream. */
    static Optional<RaftFrame> read(Channel channel) throws IOException {
        return Frames.read(channel, channel.input(), MAX_LENGTH)
                .map(frame -> new RaftFrame(frame[0], Arrays.copyOfRange(frame, 1, frame.length)));
    }
}
