package org.bowline.time;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.audit.Audit;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.ClockDifference;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.settings.Settings;
import org.bowline.api.transport.Channel;
import org.bowline.base.json.Json;
import org.bowline.base.process.HostManagement;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.spi.rest.ItemList;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.bowline.time.TimeSource.Kind;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves this host's time to the group, and follows the leaders' time if no time server is set. Thread-safe. Owns the
 * thread {@code bowline-time}.
 */
@Component(
        immediate = true,
        service = {GroupTime.class, ProtocolHandler.class, Routes.class},
        configurationPid = "bowline.settings",
        configurationPolicy = ConfigurationPolicy.REQUIRE)
@RoutePaths("/time")
public final class GroupTime implements ProtocolHandler, Routes {
    /** The {@code system.apply} and {@code system.root} settings in {@code bowline.yaml}. */
    public @interface Config {
        boolean apply() default false;

        String root() default "/";
    }

    /**
     * One host's time source.
     *
     * @param clock the offset from the leader's clock; empty if it is negligible or unknown
     */
    public record Row(HostId host, String name, TimeSource source, Optional<ClockDifference> clock) {}

    /**
     * Everything that triggers a measurement when it changes.
     *
     * @param obstacle why this host does not follow the leaders; empty if it does
     * @param clocks the offsets that presence reports for this host and the reachable leaders
     */
    private record Inputs(
            Optional<String> obstacle, Set<HostId> voters, Map<HostId, Optional<ClockDifference>> clocks) {}

    static final TimeSource NTP = new TimeSource(Kind.NTP, "");

    private static final Logger LOG = LoggerFactory.getLogger(GroupTime.class);
    private static final String SETTING = "bowline.ntp";

    /** A typical clock drifts by less than 30 ms in this time. Presence reports a jump within seconds. */
    private static final Duration INTERVAL = Duration.ofMinutes(5);

    private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    private final boolean managed;
    private final Group group;
    private final Presence presence;
    private final Settings settings;
    private final HostClock clock;
    private final TimeProtocol protocol;
    private final ClockSynchroniser synchroniser;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-time", this::round);
    private List<Subscription> watches = List.of();
    // Confined to the loop's thread.
    private Optional<Inputs> last = Optional.empty();
    private long due = System.nanoTime();
    private long ntpDue = System.nanoTime();
    private String lastProblem = "";

    @Activate
    public GroupTime(
            Config config,
            @Reference Host host,
            @Reference Group group,
            @Reference Peers peers,
            @Reference Presence presence,
            @Reference Settings settings,
            @Reference Audit audit)
            throws IOException {
        managed = config.apply();
        this.group = group;
        this.presence = presence;
        this.settings = settings;
        Path root = Path.of(config.root());
        Slew slew = root.equals(Path.of("/")) ? Slew.KERNEL : GroupTime::refuseSlew;
        clock = new HostClock(root, host.data(), InstantSource.system(), slew);
        protocol = new TimeProtocol(peers, clock);
        synchroniser = new ClockSynchroniser(clock, protocol::measure, audit);
    }

    /** Tests set another root, and must not change the real clock. */
    private static void refuseSlew(long offset) throws IOException {
        throw new IOException("the clock can be slewed only if system.root is /");
    }

    @Activate
    void start() {
        watches = List.of(group.watch(loop::wake), presence.watch(loop::wake), settings.watch(loop::wake));
        loop.start();
    }

    @Deactivate
    void stop() {
        watches.forEach(Subscription::close);
        loop.close();
    }

    private Duration round() {
        GroupView view = group.view();
        if (!view.hasState()) {
            return INTERVAL; // the settings are not known yet
        }
        Map<String, List<String>> setting;
        try {
            setting = settings.effective(SETTING);
        } catch (RefusedException e) {
            LOG.debug("Cannot read the time settings yet: {}", e.toString());
            return RETRY_DELAY;
        }
        Map<HostId, PresenceReport> reachable = presence.reports().entrySet().stream()
                .filter(report -> report.getValue().reachable())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        Inputs inputs = new Inputs(
                obstacle(view, setting),
                view.voters(),
                reachable.keySet().stream()
                        .filter(host -> view.voters().contains(host) || host.equals(view.self()))
                        .collect(Collectors.toMap(
                                host -> host,
                                host -> ClockDifference.of(Objects.requireNonNull(reachable.get(host))))));
        if (!last.equals(Optional.of(inputs)) || System.nanoTime() - due >= 0) {
            last = Optional.of(inputs);
            if (isOff(setting)) {
                clock.accept();
            }
            TimeSource source = update(view, inputs.obstacle(), reachable.keySet());
            presence.publish(TimeSource.KEY, Json.bytes(source));
            boolean waiting = inputs.obstacle().isEmpty() && source.kind() == Kind.OWN_CLOCK;
            due = System.nanoTime() + (waiting ? RETRY_DELAY : INTERVAL).toNanos();
        }
        return Duration.ofNanos(Math.max(0, due - System.nanoTime()));
    }

    private static boolean isOff(Map<String, List<String>> setting) {
        return !setting.getOrDefault("fromLeaders", List.of()).contains("true");
    }

    private Optional<String> obstacle(GroupView view, Map<String, List<String>> setting) {
        if (!setting.getOrDefault("servers", List.of()).isEmpty()) {
            return Optional.of("Time servers are set, but no NTP daemon has synchronised the clock.");
        } else if (isOff(setting)) {
            return Optional.of("The leaders' time is turned off in the time server settings.");
        } else if (view.hasSingleMember()) {
            return Optional.of("This host is not linked to another host.");
        }
        return managed ? Optional.empty() : Optional.of("Bowline cannot set this clock. " + HostManagement.FIX);
    }

    private TimeSource update(GroupView view, Optional<String> obstacle, Set<HostId> reachable) {
        try {
            if (System.nanoTime() - ntpDue >= 0) {
                ntpDue = System.nanoTime() + INTERVAL.toNanos();
                clock.checkNtp();
            }
            TimeSource source;
            if (clock.read().ntp()) {
                clock.accept();
                clock.stopSlewing();
                source = NTP;
            } else if (obstacle.isPresent()) {
                clock.stopSlewing();
                source = new TimeSource(Kind.OWN_CLOCK, obstacle.get());
            } else {
                source = synchroniser.synchronise(view, reachable);
            }
            clock.save();
            lastProblem = "";
            return source;
        } catch (IOException e) {
            if (!lastProblem.equals(e.toString())) {
                lastProblem = e.toString();
                LOG.warn("Cannot set or save the time; retrying", e);
            }
            return new TimeSource(Kind.OWN_CLOCK, "Cannot set or save the time: " + e.getMessage());
        }
    }

    /** Returns the time source of each linked host, sorted by name. Does not block. */
    public List<Row> rows() {
        Map<HostId, PresenceReport> reports = presence.reports();
        return group.view().members().stream()
                .map(member -> row(member, Optional.ofNullable(reports.get(member.id()))))
                .sorted(Comparator.comparing(Row::name))
                .toList();
    }

    private static Row row(Member member, Optional<PresenceReport> last) {
        Optional<PresenceReport> report = last.filter(PresenceReport::reachable);
        TimeSource source = report.flatMap(current -> current.text(TimeSource.KEY))
                .flatMap(text -> Json.parse(text, TimeSource.class))
                .orElse(new TimeSource(Kind.UNKNOWN, "The host is unreachable, or has not reported yet."));
        return new Row(member.id(), member.facts().name(), source, report.flatMap(ClockDifference::of));
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.of("GET", "/time", Role.VIEWER, exchange -> exchange.respond(new ItemList<>(rows())))
                .describedAs("Lists where each host's time comes from.")
                .returnsList(Row.class));
    }

    @Override
    public String protocol() {
        return TimeProtocol.NAME;
    }

    @Override
    public void handle(Channel channel) throws IOException {
        protocol.serve(channel);
    }
}
