package org.bowline.monitoring.health;

import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.Subscription;
import org.bowline.api.UntrustedText;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.base.event.ChangeListeners;
import org.bowline.base.json.Json;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.spi.monitoring.SharedCause;
import org.bowline.spi.monitoring.SiteCheck;
import org.bowline.spi.rest.EventSource;
import org.bowline.spi.rest.EventTopic;
import org.bowline.spi.rest.ItemList;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Combines the results of all site checks. Voters run the checks and publish the most important problem in their
 * presence reports, so that followers do not show a healthy site during an outage.
 *
 * <p>Thread-safe and non-blocking. Owns the {@code bowline-site-checks} thread.
 */
@Component(
        service = {SiteProblems.class, SiteCheck.class, Routes.class, EventSource.class},
        property = SiteCheck.COMBINED + "=true",
        immediate = true)
@RoutePaths("/site-problems")
public final class SiteProblems implements SiteCheck, Routes, EventSource {
    private static final Logger LOG = LoggerFactory.getLogger(SiteProblems.class);
    private static final String NAME = "site-problems"; // the presence key, event topic and route
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** What a voter publishes. A report with no problems has a count of zero. */
    record Summary(int count, String subject, String reason, boolean outage) {
        Summary {
            subject = UntrustedText.wellFormed(subject);
            reason = UntrustedText.wellFormed(reason);
        }
    }

    @Reference(
            target = "(!(" + SiteCheck.COMBINED + "=*))",
            cardinality = ReferenceCardinality.MULTIPLE,
            policy = ReferencePolicy.DYNAMIC)
    volatile List<SiteCheck> checks = List.of();

    private final Group group;
    private final Presence presence;
    private final ChangeListeners listeners = new ChangeListeners();
    private final ReconcileLoop loop = new ReconcileLoop("bowline-site-checks", this::refresh);
    private volatile Optional<List<Finding>> current = Optional.empty();
    private byte[] published = {}; // accessed only by the loop

    @Activate // the constructor only wires up dependencies
    public SiteProblems(@Reference Group group, @Reference Presence presence) {
        this.group = group;
        this.presence = presence;
    }

    @Activate
    void start() {
        loop.start();
    }

    @Deactivate
    void stop() {
        loop.close();
        presence.publish(NAME, new byte[0]);
    }

    /** Returns one problem per subject with the outages first, or empty if no site check is available. */
    public Optional<List<Finding>> current() {
        return current;
    }

    @Override
    public List<Finding> problems() {
        return current.orElse(List.of());
    }

    /** Returns the checks of all other modules. */
    public List<SiteCheck> checks() {
        return List.copyOf(checks);
    }

    /** Returns the progress of a site restore on this host, which begins before the host is a voter. */
    public Optional<Finding> siteRestore() {
        return checks().stream()
                .flatMap(check -> run(check).stream())
                .filter(finding -> SharedCause.SITE_RESTORE.explains(finding.reason()))
                .findFirst();
    }

    /** Returns the voters that can report on the site, starting with the leader. */
    public List<HostId> reachableVoters(GroupView view) {
        Map<HostId, PresenceReport> reports = presence.reports();
        return Stream.concat(view.leader().stream(), view.voters().stream().sorted())
                .filter(voter ->
                        reports.containsKey(voter) && reports.get(voter).reachable())
                .distinct()
                .toList();
    }

    /** Updates the problems, and returns the delay until the next update. */
    Duration refresh() {
        GroupView view = group.view();
        Optional<List<Finding>> found = view.voter() ? runChecks() : reportedByVoter(view);
        byte[] summary =
                found.filter(all -> view.voter()).map(SiteProblems::summary).orElse(new byte[0]);
        if (!Arrays.equals(summary, published)) {
            presence.publish(NAME, summary);
            published = summary;
        }
        if (!found.equals(current)) {
            current = found;
            listeners.notifyListeners();
        }
        return INTERVAL;
    }

    private Optional<List<Finding>> runChecks() {
        List<SiteCheck> all = checks();
        Map<String, Finding> bySubject = new LinkedHashMap<>();
        all.stream()
                .flatMap(check -> run(check).stream())
                .sorted(Comparator.comparing(problem -> !problem.outage()))
                .forEach(problem -> bySubject.putIfAbsent(problem.subject(), problem));
        return all.isEmpty() ? Optional.empty() : Optional.of(List.copyOf(bySubject.values()));
    }

    private static List<Finding> run(SiteCheck check) {
        try {
            return List.copyOf(check.problems());
        } catch (RuntimeException | LinkageError e) {
            String name = check.getClass().getName();
            LOG.debug("The site check {} failed, which is reported as an outage", name, e);
            return List.of(new Finding(
                    "check/" + name,
                    new Reason(
                            "The site check " + name + " failed to run: " + e,
                            "Update or remove the module that provides the check."),
                    "/updates",
                    true));
        }
    }

    /** Encodes the first problem, shortened to fit into a presence value. */
    private static byte[] summary(List<Finding> all) {
        Finding first = all.isEmpty() ? new Finding("", new Reason("", ""), "/", false) : all.get(0);
        for (int length = Presence.MAX_VALUE; ; length /= 2) {
            byte[] json = Json.bytes(new Summary(
                    all.size(), cut(first.subject(), length), cut(first.reason().detail(), length), first.outage()));
            if (json.length <= Presence.MAX_VALUE) {
                return json;
            }
        }
    }

    private static String cut(String text, int length) {
        return text.length() > length ? text.substring(0, length) + "…" : text;
    }

    private Optional<List<Finding>> reportedByVoter(GroupView view) {
        Map<HostId, PresenceReport> reports = presence.reports();
        return reachableVoters(view).stream()
                .flatMap(voter -> Optional.ofNullable(reports.get(voter))
                        .flatMap(report -> report.text(NAME))
                        .flatMap(json -> Json.parse(json, Summary.class))
                        .map(summary -> problemsOf(summary, view.name(voter)))
                        .stream())
                .findFirst();
    }

    private static List<Finding> problemsOf(Summary summary, String voter) {
        String fix = "Open the Local UI of " + voter + " to see "
                + (summary.count() == 1 ? "the details." : "all " + summary.count() + " problems.");
        return summary.count() == 0
                ? List.of()
                : List.of(
                        new Finding(summary.subject(), new Reason(summary.reason(), fix), "/hosts", summary.outage()));
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/" + NAME, Role.VIEWER, exchange -> exchange.respond(new ItemList<>(problems())))
                        .describedAs("Lists the problems that no single host is responsible for, with outages first."
                                + " A follower lists only the first problem.")
                        .returnsList(Finding.class));
    }

    @Override
    public List<EventTopic> topics() {
        return List.of(EventTopic.of(NAME, Role.VIEWER, new ItemList<>(problems())));
    }

    @Override
    public Subscription watch(Runnable changed) {
        return listeners.watch(changed);
    }
}
