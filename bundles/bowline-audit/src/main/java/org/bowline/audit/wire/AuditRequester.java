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

/** The client side of {@code audit/1}. A page from a host may contain only that host's own lines. */
public final class AuditRequester {
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);
    static final Duration PAGE_TIMEOUT = Duration.ofSeconds(5);
    static final Duration CHECK_TIMEOUT = Duration.ofMinutes(2);
    private static final int BUFFER = 16 << 10; // bytes

    private final Peers peers;
    private final ConnectionDeadlines timeouts = new ConnectionDeadlines("bowline-audit-limit");

    private interface LineHandler {
        /** Accepts a line and returns whether to continue reading. */
        boolean receive(byte[] line) throws IOException;
    }

    public AuditRequester(Peers peers) {
        this.peers = peers;
    }

    /** Stops the timeout thread. */
    public void stop() {
        timeouts.close();
    }

    /**
     * Requests the newest lines from a host and adds them to a page.
     *
     * @throws IOException with a human-readable message, if the host is unreachable or its response is invalid
     */
    void page(HostId host, int maxLines, Optional<Instant> before, PageMerge into) throws IOException {
        AuditFrame request = AuditFrame.of(
                AuditFrame.PAGE,
                new AuditFrame.Page(
                        maxLines,
                        before.map(time -> PagePosition.before(host, time)).orElse(null),
                        into.oldestNeeded().map(Instant::toEpochMilli).orElse(null)));
        List<AuditLine> lines = new ArrayList<>();
        AtomicLong bytes = new AtomicLong();
        AuditFrame.End end = send(host, request, PAGE_TIMEOUT, raw -> {
            AuditLine line = LineCodec.read(raw).parsed();
            boolean requested = lines.size() < maxLines
                    && before.map(PagePosition.of(line)::isBefore).orElse(true);
            if (!requested || !line.host().equals(host)) {
                throw new IOException("the host sent lines that were not requested");
            }
            lines.add(line);
            return bytes.addAndGet(raw.length) <= AuditLogReader.MAX_PAGE_BYTES;
        });
        into.add(lines, end.more(), end.cut());
    }

    /** Streams every line of a host's log to the given {@link ChainCheck}, in order. */
    public void check(HostId host, ChainCheck check) throws IOException {
        send(host, AuditFrame.of(AuditFrame.ALL, new AuditFrame.End(false, false)), CHECK_TIMEOUT, raw -> {
            check.line(raw);
            return true;
        });
    }

    private AuditFrame.End send(HostId host, AuditFrame request, Duration timeout, LineHandler handler)
            throws IOException {
        try (Channel channel = peers.open(host, AuditResponder.PROTOCOL);
                Deadline deadline = timeouts.closeAfter(timeout, channel::close)) {
            try {
                channel.readTimeout(READ_TIMEOUT);
                request.write(channel.output());
                return receive(channel, handler);
            } catch (SocketTimeoutException e) {
                throw new IOException("the host is not responding", e);
            } catch (JsonProcessingException e) { // the original message would quote untrusted input
                throw new IOException("the host sent a malformed response", e);
            } catch (IOException e) {
                throw deadline.expired()
                        ? new IOException("the host's response took longer than " + timeout.toSeconds() + " s", e)
                        : e;
            }
        }
    }

    private static AuditFrame.End receive(Channel channel, LineHandler handler) throws IOException {
        InputStream in = new BufferedInputStream(channel.input(), BUFFER);
        for (AuditFrame frame = AuditFrame.read(channel, in); frame != null; frame = AuditFrame.read(channel, in)) {
            switch (frame.kind()) {
                case AuditFrame.LINE -> {
                    if (!handler.receive(frame.payload())) {
                        return new AuditFrame.End(true, true);
                    }
                }
                case AuditFrame.END -> {
                    return frame.as(AuditFrame.End.class);
                }
                case AuditFrame.FAILED ->
                    throw new IOException(frame.as(AuditFrame.Failed.class).cause());
                default -> throw new IOException("the host sent an unknown message type from a newer release");
            }
        }
        throw new EOFException("the host disconnected before completing its response");
    }
}
