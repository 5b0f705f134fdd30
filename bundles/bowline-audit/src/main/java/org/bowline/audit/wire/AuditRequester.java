package org.bowline.audit.wire;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.bowline.api.audit.AuditLine;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.transport.Channel;
import org.bowline.audit.log.AuditLogReader;
import org.bowline.audit.log.ChainCheck;
import org.bowline.audit.log.LineCodec;
import org.bowline.base.connection.ConnectionDeadlines;
import org.bowline.base.connection.ConnectionDeadlines.Deadline;

/** The asking side of {@code audit/1}. What a host answers is believed only of itself. */
public final class AuditRequester {
    private static final Duration SILENCE = Duration.ofSeconds(5); // between two pieces
    static final Duration LONGEST_PAGE = Duration.ofSeconds(5);
    static final Duration LONGEST_CHECK = Duration.ofMinutes(2);
    private static final int BUFFER = 16 << 10; // bytes

    private final Peers peers;
    private final ConnectionDeadlines timeouts = new ConnectionDeadlines("bowline-audit-limit");

    private interface Taker {
        /** Whether more shall come. */
        boolean take(byte[] line) throws IOException;
    }

    public AuditRequester(Peers peers) {
        this.peers = peers;
    }

    /** Ends the thread. */
    public void stop() {
        timeouts.close();
    }

    /**
     * Asks a host for its newest lines, and adds them to a page.
     *
     * @throws IOException if it cannot be reached, or answers nonsense; a sentence for people
     */
    void page(HostId host, int most, Optional<Instant> before, PageMerge into) throws IOException {
        AuditFrame question = AuditFrame.of(
                AuditFrame.PAGE,
                new AuditFrame.Page(
                        most,
                        before.map(time -> PagePosition.before(host, time)).orElse(null),
                        into.oldestNeeded().map(Instant::toEpochMilli).orElse(null)));
        List<AuditLine> lines = new ArrayList<>();
        AtomicLong bytes = new AtomicLong();
        AuditFrame.End end = ask(host, question, LONGEST_PAGE, raw -> {
            AuditLine line = LineCodec.read(raw).parsed();
            boolean asked = lines.size() < most
                    && before.map(PagePosition.of(line)::isBefore).orElse(true);
            if (!asked || !line.host().equals(host)) {
                throw new IOException("it answers lines that it was not asked for");
            }
            lines.add(line);
            return bytes.addAndGet(raw.length) <= AuditLogReader.MOST_BYTES;
        });
        into.add(lines, end.more(), end.cut());
    }

    /** Hands every line of a host's log to that check, one after the other. */
    public void check(HostId host, ChainCheck check) throws IOException {
        ask(host, AuditFrame.of(AuditFrame.ALL, new AuditFrame.End(false, false)), LONGEST_CHECK, raw -> {
            check.line(raw);
            return true;
        });
    }

    private AuditFrame.End ask(HostId host, AuditFrame question, Duration longest, Taker taker) throws IOException {
        try (Channel channel = peers.open(host, AuditResponder.PROTOCOL);
                Deadline deadline = timeouts.closeAfter(longest, channel::close)) {
            try {
                channel.readTimeout(SILENCE);
                question.write(channel.output());
                return take(channel, taker);
            } catch (SocketTimeoutException e) {
                throw new IOException("it does not answer", e);
            } catch (JsonProcessingException e) { // its message would quote what the host said
                throw new IOException("it answers what cannot be read", e);
            } catch (IOException e) {
                throw deadline.expired()
                        ? new IOException("its answer takes longer than " + longest.toSeconds() + " s", e)
                        : e;
            }
        }
    }

    private static AuditFrame.End take(Channel channel, Taker taker) throws IOException {
        InputStream in = new BufferedInputStream(channel.input(), BUFFER);
        for (AuditFrame frame = AuditFrame.read(channel, in); frame != null; frame = AuditFrame.read(channel, in)) {
            switch (frame.kind()) {
                case AuditFrame.LINE -> {
                    if (!taker.take(frame.payload())) {
                        return new AuditFrame.End(true, true);
                    }
                }
                case AuditFrame.END -> {
                    return frame.as(AuditFrame.End.class);
                }
                case AuditFrame.FAILED ->
                    throw new IOException(frame.as(AuditFrame.Failed.class).cause());
                default -> throw new IOException("it answers in the way of a later release");
            }
        }
        throw new EOFException("it went away while it answered");
    }
}
