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
import org.bowline.api.peers.HealthCheck.Complaint;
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
 * The audit log in {@code audit/}: a chain of lines on this disk (see {@link org.bowline.audit.log.LineCodec}), whose
 * newest hash is said in presence. The heads that others say are remembered, and each must be in its host's log when
 * that is checked. Members may read the log over {@code audit/1}.
 *
 * <p>One line is written for each event, before {@link #record} returns; only what was refused or failed again within
 * ten seconds, or too often in an hour, is counted instead (see {@link RepeatFilter}).
 *
 * <p>Owns the thread {@code bowline-audit}, which once a second writes what was counted, says the newest head and
 * listens for those of others. While nothing is recorded and presence does not change, it does so less often.
 */
@Component(
        service = {Audit.class, HealthCheck.class, ProtocolHandler.class},
        configurationPid = AuditSettings.PID)
@Designate(ocd = AuditSettings.class)
public final class ChainedAudit implements Audit, HealthCheck, ProtocolHandler {
    private static final Logger LOG = LoggerFactory.getLogger(ChainedAudit.class);
    private static final int MOST = 1000; // lines of a page
    private static final long SMALLEST_FILE = 64 << 10; // bytes
    private static final int SAVE_EVERY = 5; // beats
    private static final Duration BEAT = Duration.ofSeconds(1);
    private static final Duration IDLE_BEAT = Duration.ofSeconds(10);
    private static final String FIX =
            "Free space on the disk of the data directory, and check that the agent's user may write there.";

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
    private long said; // number of the head that was said last; the timer's
    private int beats; // the timer's

    @Activate // wiring only; no thread runs before start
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
        return new ChainLog.Limits(Math.max(SMALLEST_FILE, settings.file_bytes()), Math.max(2, settings.files()));
    }

    @Activate
    void start() {
        open();
        presenceWatch = presence.watch(this::endIdling);
        timer.start();
    }

    /** All of the start but the timer: a test beats when its story says so. */
    void open() {
        log.mend();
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
        requester.stop();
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
    public Optional<Complaint> complaint() {
        return log.gap()
                .map(gap -> "The audit log cannot be written since %s, lines missing: %d (%s)"
                        .formatted(gap.from(), gap.lines(), gap.cause()))
                .or(() -> log.trouble().map(cause -> "The audit log cannot be opened: " + cause))
                .map(reason -> new Complaint(reason, FIX));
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
    public AuditPage own(int most, Optional<Instant> before) throws IOException {
        PageMerge merge = new PageMerge(most(most));
        addOwn(most, before, merge);
        return merge.page();
    }

    private void addOwn(int most, Optional<Instant> before, PageMerge into) throws IOException {
        long limit = before.map(time -> PagePosition.before(self, time)).orElse(Long.MAX_VALUE);
        AuditLogReader.Page page = reader.page(most, limit, Long.MIN_VALUE);
        List<AuditLine> lines =
                page.lines().stream().map(found -> found.parsed()).toList();
        into.add(lines, page.more(), page.cut());
    }

    @Override
    public AuditPage merged(int most, Optional<Instant> before) {
        PageMerge merge = new PageMerge(most(most));
        try {
            addOwn(most, before, merge);
        } catch (IOException e) {
            LOG.debug("The own log cannot be read", e);
            merge.missing(self, "its log cannot be read: " + e.getMessage());
        }
        Map<HostId, PresenceReport> heard = presence.heard();
        List<HostId> reachable = new ArrayList<>();
        for (HostId member : members()) {
            PresenceReport report = heard.get(member);
            if (member.equals(self)) {
                continue;
            }
            if (report != null && !report.reachable()) {
                merge.missing(member, "not reachable since " + report.age().toSeconds() + " s");
            } else {
                reachable.add(member);
            }
        }
        groupPages.ask(reachable, most, before, merge);
        return merge.page();
    }

    private static int most(int most) {
        if (most < 1 || most > MOST) {
            throw new IllegalArgumentException(most + " lines, expected 1 to " + MOST);
        }
        return most;
    }

    @Override
    public AuditVerdict verify(HostId host) throws IOException {
        listen();
        ChainCheck check = new ChainCheck(host, heads.of(host));
        if (host.equals(self)) {
            reader.all(check::line);
        } else {
            requester.check(host, check);
        }
        heads.missed(host, check.broken());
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
        beat();
        return activity.isIdle() ? IDLE_BEAT : BEAT;
    }

    /** What is done once a second. */
    void beat() {
        try {
            repeats.due().forEach(log::append);
            log.mend();
            say();
            listen();
            if (++beats % SAVE_EVERY == 0) {
                save();
            }
        } catch (RuntimeException e) {
            LOG.warn("A beat of the audit log failed; the next one follows", e);
        }
    }

    private void say() {
        ChainLog.Newest newest = log.newest();
        if (newest.number() != said) {
            presence.say(AuditHeads.KEY, AuditHeads.said(newest.number(), newest.hash()));
            said = newest.number();
        }
    }

    private void listen() {
        heads.hear(presence.heard(), members(), clock.instant().truncatedTo(ChronoUnit.MILLIS));
    }

    private void save() {
        try {
            heads.save();
        } catch (IOException e) {
            LOG.debug("What others say of their logs cannot be saved; tried again soon", e);
        }
    }
}
