package org.bowline.audit.wire;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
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

/**
 * The server side of {@code audit/1}. Buffers one page or one file block per channel. Each peer may run up to one full
 * read and two page requests at a time. A channel is closed if a response takes longer than a well-behaved client would
 * wait.
 */
public final class AuditResponder {
    /** The protocol name. */
    public static final String PROTOCOL = "audit/1";

    private static final Duration IDLE = Duration.ofSeconds(30);
    private static final int MAX_LINES = 1000;
    private static final Duration PERMIT_TIMEOUT = Duration.ofSeconds(2);
    private static final int BUFFER = 16 << 10; // bytes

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
        void send() throws IOException;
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

    /** Serves requests until the peer closes the channel. */
    public void handle(Channel channel) throws IOException {
        channel.readTimeout(IDLE);
        InputStream in = new BufferedInputStream(channel.input(), BUFFER);
        OutputStream out = new BufferedOutputStream(channel.output(), BUFFER);
        Permits own = peers.computeIfAbsent(channel.peer(), peer -> new Permits(new Semaphore(2), new Semaphore(1)));
        for (AuditFrame request = AuditFrame.read(channel, in);
                request != null;
                request = AuditFrame.read(channel, in)) {
            switch (request.kind()) {
                case AuditFrame.PAGE -> {
                    AuditFrame.Page page = request.as(AuditFrame.Page.class);
                    Response response = () -> within(pageTimeout, channel, () -> page(page, out), out);
                    withPermit(own.pages(), () -> withPermit(pages, response, out), out);
                }
                case AuditFrame.ALL -> {
                    Response response = () -> within(checkTimeout, channel, () -> all(out), out);
                    withPermit(own.checks(), () -> withPermit(checks, response, out), out);
                }
                default -> fail("the host does not support requests of kind " + request.kind(), out);
            }
        }
    }

    private static void withPermit(Semaphore permits, Response response, OutputStream out) throws IOException {
        try {
            if (!permits.tryAcquire(PERMIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                fail("the host is handling too many requests; try again", out);
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the audit module is stopping");
        }
        try {
            response.send();
        } finally {
            permits.release();
        }
    }

    /** Sends a response with a timeout, so that a peer that stops reading cannot hold a permit forever. */
    private void within(Duration timeout, Channel channel, Response response, OutputStream out) throws IOException {
        try (Deadline deadline = timeouts.closeAfter(timeout, channel::close)) {
            response.send();
            out.flush();
        }
    }

    private void page(AuditFrame.Page request, OutputStream out) throws IOException {
        AuditLogReader.Page page;
        try {
            page = log.page(
                    Math.max(1, Math.min(MAX_LINES, request.most())),
                    request.before() == null ? Long.MAX_VALUE : request.before(),
                    request.after() == null ? Long.MIN_VALUE : request.after());
        } catch (IOException e) {
            fail("the host's audit log cannot be read: " + e.getMessage(), out);
            return;
        }
        for (StoredLine found : page.lines()) {
            new AuditFrame(AuditFrame.LINE, found.raw()).write(out);
        }
        AuditFrame.of(AuditFrame.END, new AuditFrame.End(page.more(), page.cut()))
                .write(out);
    }

    private void all(OutputStream out) throws IOException {
        log.all(line -> new AuditFrame(AuditFrame.LINE, line).write(out));
        AuditFrame.of(AuditFrame.END, new AuditFrame.End(false, false)).write(out);
    }

    private static void fail(String cause, OutputStream out) throws IOException {
        AuditFrame.of(AuditFrame.FAILED, new AuditFrame.Failed(cause)).write(out);
        out.flush();
    }
}
