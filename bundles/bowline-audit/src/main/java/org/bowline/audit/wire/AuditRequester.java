package org.bowline.audit.wire;

import java.io.IOException;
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
import org.bowline.audit.log.AuditLogReader;
import org.bowline.audit.log.ChainCheck;
import org.bowline.audit.log.LineCodec;
import org.bowline.base.json.MalformedJsonException;
import org.bowline.base.rpc.Rpc;

/** The client side of {@code audit/1}. A page from a host may contain only that host's own lines. */
public final class AuditRequester {
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);
    static final Duration PAGE_TIMEOUT = Duration.ofSeconds(5);
    static final Duration CHECK_TIMEOUT = Duration.ofMinutes(2);

    private final Rpc rpc;

    public AuditRequester(Peers peers) {
        rpc = new Rpc(peers, AuditResponder.PROTOCOL, READ_TIMEOUT, LineCodec.MAX_LINE_SIZE);
    }

    /**
     * Requests the newest lines from a host and adds them to a page.
     *
     * @throws IOException with a human-readable message, if the host is unreachable or its response is invalid
     */
    void page(HostId host, int maxLines, Optional<Instant> before, PageMerge into) throws IOException {
        Rpc.Request request = Rpc.Request.of(
                AuditRequest.PAGE,
                new AuditRequest.Page(
                        maxLines,
                        before.map(time -> PagePosition.before(host, time)).orElse(null),
                        into.oldestNeeded().map(Instant::toEpochMilli).orElse(null)));
        List<AuditLine> lines = new ArrayList<>();
        AtomicLong bytes = new AtomicLong();
        AuditRequest.End end = send(host, request, PAGE_TIMEOUT, raw -> {
            AuditLine line = LineCodec.read(raw).parsed();
            boolean requested = lines.size() < maxLines
                    && before.map(PagePosition.of(line)::isBefore).orElse(true);
            if (!requested || !line.host().equals(host)) {
                throw new IOException("the host sent lines that were not requested");
            }
            if (bytes.get() <= AuditLogReader.MAX_PAGE_BYTES) { // any further lines belong to the next page
                lines.add(line);
                bytes.addAndGet(raw.length);
            }
        });
        into.add(lines, end.more(), end.cut() || bytes.get() > AuditLogReader.MAX_PAGE_BYTES);
    }

    /** Streams every line of a host's log to the given {@link ChainCheck}, in order. */
    public void check(HostId host, ChainCheck check) throws IOException {
        send(host, Rpc.Request.of(AuditRequest.ALL, ""), CHECK_TIMEOUT, check::line);
    }

    private AuditRequest.End send(HostId host, Rpc.Request request, Duration timeout, Rpc.ItemSink lines)
            throws IOException {
        try {
            return rpc.stream(host, request, timeout, lines, AuditRequest.End.class);
        } catch (SocketTimeoutException e) {
            throw new IOException("the host is not responding in time", e);
        } catch (MalformedJsonException e) { // the original message would quote untrusted input
            throw new IOException("the host sent a malformed response", e);
        }
    }
}
