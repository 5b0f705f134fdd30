package org.bowline.group.feed;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.identity.HostId;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.Frames;

/**
 * One message of {@code feed/1}: four bytes length of what follows, one byte kind, payload. The follower says
 * {@link #HELLO} and then only listens.
 */
record FeedFrame(byte kind, byte[] payload) {
    static final String PROTOCOL = "feed/1";

    /** Follower: a {@link Hello}. */
    static final byte HELLO = 1;

    /** Voter: a {@link Refused}; the channel ends. */
    static final byte REFUSED = 2;

    /** Voter: the next bytes of a snapshot, at most {@link #CHUNK}; an empty one ends it. */
    static final byte SNAPSHOT = 3;

    /** Voter: revision (8 bytes) and entry. */
    static final byte ENTRY = 4;

    /** Voter: its newest revision (8 bytes), at first and every second in which nothing is sent. */
    static final byte BEAT = 5;

    static final int CHUNK = 64 << 10;
    private static final int MAX_LENGTH = 1 << 20;
    private static final int MAX_HELLO = 4 << 10;

    /**
     * Where the follower is.
     *
     * @param v format version
     * @param link its link number, so that an old link is told apart
     * @param revision the newest that it applied
     * @param log the hash of its log up to there
     */
    record Hello(int v, String group, long generation, long link, long revision, String log) {
        Hello {
            log = log == null ? "" : log;
        }
    }

    /**
     * Why there is no feed.
     *
     * @param code {@code not-a-member}, {@code other-group} or {@code not-ready}
     * @param voters who can feed, as far as the refusing host knows; empty unless {@code not-ready}
     */
    record Refused(String code, String group, long generation, long revision, Set<HostId> voters) {
        static final String NOT_A_MEMBER = "not-a-member";
        static final String OTHER_GROUP = "other-group";
        static final String NOT_READY = "not-ready";

        Refused {
            voters = voters == null ? Set.of() : Set.copyOf(voters);
        }
    }

    static FeedFrame entry(long revision, byte[] entry) {
        return new FeedFrame(
                ENTRY,
                ByteBuffer.allocate(Long.BYTES + entry.length)
                        .putLong(revision)
                        .put(entry)
                        .array());
    }

    static FeedFrame beat(long revision) {
        return new FeedFrame(
                BEAT, ByteBuffer.allocate(Long.BYTES).putLong(revision).array());
    }

    /** Writes the frame; the stream buffers, so that many small frames become one record. */
    void write(OutputStream out) throws IOException {
        out.write(Frames.of(kind, payload));
    }

    /** Waits for the next frame of a voter; empty at the end of the stream. */
    static Optional<FeedFrame> read(Channel channel) throws IOException {
        return read(channel, MAX_LENGTH);
    }

    /** Waits for the hello of a follower, which is short; empty at the end of the stream. */
    static Optional<FeedFrame> readHello(Channel channel) throws IOException {
        return read(channel, MAX_HELLO).filter(frame -> frame.kind() == HELLO);
    }

    private static Optional<FeedFrame> read(Channel channel, int most) throws IOException {
        return Frames.read(channel, channel.input(), most)
                .map(frame -> new FeedFrame(frame[0], Arrays.copyOfRange(frame, 1, frame.length)));
    }
}
