package org.bowline.audit;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.Reason;
import org.bowline.api.Subscription;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.audit.AuditLine;
import org.bowline.api.audit.AuditPage;
import org.bowline.api.audit.AuditVerdict;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Identity;
import org.bowline.api.identity.Trust;
import org.bowline.api.identity.TrustedHost;
import org.bowline.api.peers.HealthCheck;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.audit.heads.AuditHeads;
import org.bowline.audit.log.AuditLogReader;
import org.bowline.audit.log.ChainCheck;
import org.bowline.audit.log.ChainLog;
import org.bowline.audit.log.RepeatFilter;
import org.bowline.audit.wire.AuditRequester;
import org.bowline.audit.wire.AuditResponder;
import org.bowline.audit.wire.PageFanOut;
import org.bowline.audit.wire.PageMerge;
import org.bowline.audit.wire.PagePosition;
import org.bowline.base.thread.IdleDetector;
import org.bowline.base.thread.ReconcileLoop;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.Designate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The audit log in {@code audit/}. It is a hash chain of lines (see {@link org.bowline.audit.log.LineCodec}) whose
 * newest hash (the head) is published through presence. This host records the heads that other hosts publish, and
 * verification checks that each head is still in its host's log. Members can read the log over {@code audit/1}.
 *
 * <p>Each event is written before {@link #record} returns. Refusals and failures that repeat within ten seconds, or too
 * often within an hour, are counted rather than written (see {@link RepeatFilter}).
 *
 * <p>Owns the {@code bowline-audit} thread, which writes the repeat counts, publishes this host's head and collects the
 * heads of other hosts. The thread runs once a second, or less often while the host is idle.
 */
@Component(
        service = {Audit.class, HealthCheck.class, ProtocolHandler.class},
        configurationPid = AuditSettings.PID)
@Designate(ocd = AuditSettings.class)
public final class ChainedAudit implements Audit, HealthCheck, ProtocolHandler {
    private static final Logger LOG = LoggerFactory.getLogger(ChainedAudit.class);
    private static final int MAX_PAGE_LINES = 1000; // lines per page
    private static final long MIN_FILE_SIZE = 64 << 10; // bytes
    private static final int SAVE_EVERY = 5; // ticks
    private static final Duration TICK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration IDLE_TICK_INTERVAL = Duration.ofSeconds(10);
    private static final String FIX =
            "Free up space on the disk that holds the data directory, and check that the agent's user can write to it.";

    private final HostId self;
    private final Trust trust;
    private final Presence presence;
    private final InstantSource clock;
    private final ChainLog log;
    private final AuditLogReader reader;
    private final AuditHeads heads;
    private final RepeatFilter repeats = new RepeatFilter(System::nanoTime);
    private final AuditResponder responder;
    private final AuditRequester requester;
    private final PageFanOut groupPages;
    private final ReconcileLoop timer = new ReconcileLoop("bowline-audit", this::round);
    private final IdleDetector activity = new IdleDetector(Duration.ofSeconds(15), System::nanoTime);
    private Subscription presenceWatch = () -> {};
    private long publishedNumber; // the line number of the last published head; used only by the timer thread
    private int ticks; // used only by the timer thread

    @Activate // no thread runs until start is called
    public ChainedAudit(
            @Reference Identity identity,
            @Reference Host host,
            @Reference Trust trust,
            @Reference Peers peers,
            @Reference Presence presence,
            AuditSettings settings) {
        this(identity.id(), host.data(), trust, peers, presence, limits(settings), Instant::now);
    }

    ChainedAudit(
            HostId self,
            Path data,
            Trust trust,
            Peers peers,
            Presence presence,
            ChainLog.Limits limits,
            InstantSource clock) {
        this.self = self;
        this.trust = trust;
        this.presence = presence;
        this.clock = clock;
        Path directory = data.resolve("audit");
        log = new ChainLog(self, directory, limits, clock);
        reader = new AuditLogReader(log);
        heads = new AuditHeads(directory);
        responder = new AuditResponder(reader);
        requester = new AuditRequester(peers);
        groupPages = new PageFanOut(requester);
    }

    private static ChainLog.Limits limits(AuditSettings settings) {
        return new ChainLog.Limits(Math.max(MIN_FILE_SIZE, settings.file_bytes()), Math.max(2, settings.files()));
    }

    @Activate
    void start() {
        open();
        presenceWatch = presence.watch(this::endIdling);
        timer.start();
    }

    /** Opens the log without starting the timer, so that tests can call {@link #tick} themselves. */
    void open() {
        log.repair();
        heads.load();
    }

    @Modified
    void modified(AuditSettings settings) {
        log.limit(limits(settings));
    }

    @Deactivate
    void stop() {
        presenceWatch.close();
        timer.close();
        responder.stop();
        groupPages.stop();
        repeats.all().forEach(log::append);
        save();
        log.close();
    }

    @Override
    public String protocol() {
        return AuditResponder.PROTOCOL;
    }

    @Override
    public void handle(Channel channel) throws IOException {
        responder.handle(channel);
    }

    @Override
    public String name() {
        return "audit-log";
    }

    @Override
    public List<String> tags() {
        return List.of("storage");
    }

    @Override
    public Optional<Reason> problem() {
        return log.gap()
                .map(gap -> "Writes to the audit log have been failing since %s; lines lost: %d (%s)"
                        .formatted(gap.from(), gap.lines(), gap.cause()))
                .or(() -> log.lastError().map(cause -> "The audit log cannot be opened: " + cause))
                .map(reason -> new Reason(reason, FIX));
    }

    @Override
    public void record(AuditEvent event) {
        repeats.due().forEach(log::append);
        if (repeats.admit(event)) {
            log.append(event);
        }
        endIdling();
    }

    @Override
    public AuditPage localPage(int maxLines, Optional<Instant> before) throws IOException {
        PageMerge merge = new PageMerge(checkLimit(maxLines));
        addOwn(maxLines, before, merge);
        return merge.page();
    }

    private void addOwn(int maxLines, Optional<Instant> before, PageMerge into) throws IOException {
        long limit = before.map(time -> PagePosition.before(self, time)).orElse(Long.MAX_VALUE);
        AuditLogReader.Page page = reader.page(maxLines, limit, Long.MIN_VALUE);
        List<AuditLine> lines =
                page.lines().stream().map(found -> found.parsed()).toList();
        into.add(lines, page.more(), page.cut());
    }

    @Override
    public AuditPage mergedPage(int maxLines, Optional<Instant> before) {
        PageMerge merge = new PageMerge(checkLimit(maxLines));
        try {
            addOwn(maxLines, before, merge);
        } catch (IOException e) {
            LOG.debug("Cannot read this host's audit log", e);
            merge.missing(self, "the host's audit log cannot be read: " + e.getMessage());
        }
        Map<HostId, PresenceReport> reports = presence.reports();
        List<HostId> reachable = new ArrayList<>();
        for (HostId member : members()) {
            PresenceReport report = reports.get(member);
            if (member.equals(self)) {
                continue;
            }
            if (report != null && !report.reachable()) {
                merge.missing(member, "unreachable for " + report.age().toSeconds() + " s");
            } else {
                reachable.add(member);
            }
        }
        groupPages.request(reachable, maxLines, before, merge);
        return merge.page();
    }

    private static int checkLimit(int maxLines) {
        if (maxLines < 1 || maxLines > MAX_PAGE_LINES) {
            throw new IllegalArgumentException(
                    "The page size must be between 1 and " + MAX_PAGE_LINES + ", but is " + maxLines);
        }
        return maxLines;
    }

    @Override
    public AuditVerdict verify(HostId host) throws IOException {
        collectHeads();
        ChainCheck check = new ChainCheck(host, heads.of(host));
        if (host.equals(self)) {
            reader.all(check::line);
        } else {
            requester.check(host, check);
        }
        heads.missed(host, check.missingHeads());
        return check.verdict();
    }

    private Set<HostId> members() {
        return trust.all().stream().map(TrustedHost::id).collect(Collectors.toSet());
    }

    private void endIdling() {
        if (activity.touch()) {
            timer.wake();
        }
    }

    private Duration round() {
        tick();
        return activity.isIdle() ? IDLE_TICK_INTERVAL : TICK_INTERVAL;
    }

    /** Performs the periodic work. Called once a second. */
    void tick() {
        try {
            repeats.due().forEach(log::append);
            log.repair();
            publishHead();
            collectHeads();
            if (++ticks % SAVE_EVERY == 0) {
                save();
            }
        } catch (RuntimeException e) {
            LOG.warn("Periodic audit log maintenance failed; retrying", e);
        }
    }

    private void publishHead() {
        ChainLog.Newest newest = log.newest();
        if (newest.number() != publishedNumber) {
            presence.publish(AuditHeads.KEY, AuditHeads.encode(newest.number(), newest.hash()));
            publishedNumber = newest.number();
        }
    }

    private void collectHeads() {
        heads.collect(presence.reports(), members(), clock.instant().truncatedTo(ChronoUnit.MILLIS));
    }

    private void save() {
        try {
            heads.save();
        } catch (IOException e) {
            LOG.debug("Could not save the audit heads of other hosts; retrying", e);
        }
    }
}
