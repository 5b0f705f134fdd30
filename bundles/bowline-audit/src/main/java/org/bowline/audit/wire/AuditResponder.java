package org.bowline.audit.wire;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.bowline.api.identity.HostId;
import org.bowline.api.transport.Channel;
import org.bowline.audit.log.AuditLogReader;
import org.bowline.audit.log.StoredLine;
import org.bowline.base.connection.ConnectionDeadlines;
import org.bowline.base.connection.ConnectionDeadlines.Deadline;
import org.bowline.base.rpc.Rpc;

/**
 * The server side of {@code audit/1}. Buffers one page or one file block per channel. Each peer may run up to one full
 * read and two page requests at a time. A channel is closed if a response takes longer than a well-behaved client would
 * wait.
 */
public final class AuditResponder {
    /** The protocol name. */
    public static final String PROTOCOL = "audit/1";

    private static final int MAX_LINES = 1000;
    private static final Duration PERMIT_TIMEOUT = Duration.ofSeconds(2);

    private final AuditLogReader log;
    private final Semaphore pages = new Semaphore(8); // each request holds a page in memory
    private final Semaphore checks = new Semaphore(4); // each request reads the whole log from disk

    private final Map<HostId, Permits> peers = new ConcurrentHashMap<>(); // bounded, since only members can connect
    private final ConnectionDeadlines timeouts = new ConnectionDeadlines("bowline-audit-answer");
    private final Duration pageTimeout;
    private final Duration checkTimeout;

    /** The concurrency limits of one peer. */
    private record Permits(Semaphore pages, Semaphore checks) {}

    private interface Response {
        AuditRequest.End send() throws IOException;
    }

    public AuditResponder(AuditLogReader log) {
        this(log, AuditRequester.PAGE_TIMEOUT, AuditRequester.CHECK_TIMEOUT);
    }

    AuditResponder(AuditLogReader log, Duration pageTimeout, Duration checkTimeout) {
        this.log = log;
        this.pageTimeout = pageTimeout;
        this.checkTimeout = checkTimeout;
    }

    /** Stops the timeout thread. */
    public void stop() {
        timeouts.close();
    }

    /** Serves one request. The deadlines prevent a peer that stops reading from holding a permit forever. */
    public void handle(Channel channel) throws IOException {
        try (Deadline deadline = timeouts.closeAfter(checkTimeout, channel::close)) {
            Rpc.serveStream(channel, (client, request, lines) -> respond(channel, request, lines));
        }
    }

    private AuditRequest.End respond(Channel channel, Rpc.Request request, Rpc.ItemSink lines) throws IOException {
        Permits own = peers.computeIfAbsent(channel.peer(), peer -> new Permits(new Semaphore(2), new Semaphore(1)));
        return switch (request.operation(AuditRequest.class)) {
            case PAGE -> withPermit(own.pages(), () -> withPermit(pages, () -> sendPage(channel, request, lines)));
            case ALL -> withPermit(own.checks(), () -> withPermit(checks, () -> sendAll(lines)));
        };
    }

    private static AuditRequest.End withPermit(Semaphore permits, Response response) throws IOException {
        try {
            if (!permits.tryAcquire(PERMIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException("the host is handling too many requests; try again");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the audit module is stopping");
        }
        try {
            return response.send();
        } finally {
            permits.release();
        }
    }

    private AuditRequest.End sendPage(Channel channel, Rpc.Request request, Rpc.ItemSink lines) throws IOException {
        try (Deadline deadline = timeouts.closeAfter(pageTimeout, channel::close)) {
            AuditLogReader.Page page = readPage(request.argument(AuditRequest.Page.class));
            for (StoredLine found : page.lines()) {
                lines.accept(found.raw());
            }
            return new AuditRequest.End(page.more(), page.cut());
        }
    }

    private AuditLogReader.Page readPage(AuditRequest.Page request) throws IOException {
        try {
            return log.page(
                    Math.max(1, Math.min(MAX_LINES, request.most())),
                    request.before() == null ? Long.MAX_VALUE : request.before(),
                    request.after() == null ? Long.MIN_VALUE : request.after());
        } catch (IOException e) {
            throw new IOException("the host's audit log cannot be read: " + e.getMessage(), e);
        }
    }

    private AuditRequest.End sendAll(Rpc.ItemSink lines) throws IOException {
        log.all(lines::accept);
        return new AuditRequest.End(false, false);
    }
}
