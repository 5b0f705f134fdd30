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
 * The answering side of {@code audit/1}. Holds a page or a block of a file per channel. A peer has one whole log and
 * two pages at once at most, and its channel is closed when an answer takes longer than an honest asker waits for it.
 */
public final class AuditResponder {
    /** The protocol's name. */
    public static final String PROTOCOL = "audit/1";

    private static final Duration IDLE = Duration.ofSeconds(30);
    private static final int MOST_LINES = 1000;
    private static final Duration PATIENCE = Duration.ofSeconds(2); // for a turn
    private static final int BUFFER = 16 << 10; // bytes

    private final AuditLogReader log;
    private final Semaphore pages = new Semaphore(8); // each a page in memory
    private final Semaphore checks = new Semaphore(4); // each a disk that reads all

    private final Map<HostId, Turns> peers = new ConcurrentHashMap<>(); // members alone get here
    private final ConnectionDeadlines timeouts = new ConnectionDeadlines("bowline-audit-answer");
    private final Duration longestPage;
    private final Duration longestCheck;

    /** What one peer may ask at once. */
    private record Turns(Semaphore pages, Semaphore checks) {}

    private interface Answer {
        void give() throws IOException;
    }

    public AuditResponder(AuditLogReader log) {
        this(log, AuditRequester.LONGEST_PAGE, AuditRequester.LONGEST_CHECK);
    }

    AuditResponder(AuditLogReader log, Duration longestPage, Duration longestCheck) {
        this.log = log;
        this.longestPage = longestPage;
        this.longestCheck = longestCheck;
    }

    /** Ends the thread. */
    public void stop() {
        timeouts.close();
    }

    /** Answers until the asker goes. */
    public void handle(Channel channel) throws IOException {
        channel.readTimeout(IDLE);
        InputStream in = new BufferedInputStream(channel.input(), BUFFER);
        OutputStream out = new BufferedOutputStream(channel.output(), BUFFER);
        Turns own = peers.computeIfAbsent(channel.peer(), peer -> new Turns(new Semaphore(2), new Semaphore(1)));
        for (AuditFrame asked = AuditFrame.read(channel, in); asked != null; asked = AuditFrame.read(channel, in)) {
            switch (asked.kind()) {
                case AuditFrame.PAGE -> {
                    AuditFrame.Page page = asked.as(AuditFrame.Page.class);
                    Answer answer = () -> within(longestPage, channel, () -> page(page, out), out);
                    inTurn(own.pages(), () -> inTurn(pages, answer, out), out);
                }
                case AuditFrame.ALL -> {
                    Answer answer = () -> within(longestCheck, channel, () -> all(out), out);
                    inTurn(own.checks(), () -> inTurn(checks, answer, out), out);
                }
                default -> fail("it does not know questions of kind " + asked.kind(), out);
            }
        }
    }

    private static void inTurn(Semaphore turns, Answer answer, OutputStream out) throws IOException {
        try {
            if (!turns.tryAcquire(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                fail("too many questions are asked of it now; ask again", out);
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("this part of the agent is being stopped");
        }
        try {
            answer.give();
        } finally {
            turns.release();
        }
    }

    /** Gives up on a peer that does not read, so that it keeps nobody else's turn. */
    private void within(Duration longest, Channel channel, Answer answer, OutputStream out) throws IOException {
        try (Deadline deadline = timeouts.closeAfter(longest, channel::close)) {
            answer.give();
            out.flush();
        }
    }

    private void page(AuditFrame.Page asked, OutputStream out) throws IOException {
        AuditLogReader.Page page;
        try {
            page = log.page(
                    Math.max(1, Math.min(MOST_LINES, asked.most())),
                    asked.before() == null ? Long.MAX_VALUE : asked.before(),
                    asked.after() == null ? Long.MIN_VALUE : asked.after());
        } catch (IOException e) {
            fail("its log cannot be read: " + e.getMessage(), out);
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
