package org.bowline.power;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.Host;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.base.process.HostManagement;
import org.bowline.base.process.ProcessTable;
import org.bowline.base.process.SystemProgram;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reboots or shuts down this machine if {@code system.apply} is enabled. A transient systemd timer is used, so that
 * errors are reported immediately but the machine goes down only after the response has been sent. Thread-safe.
 */
@Component(
        service = {Power.class, Routes.class},
        configurationPid = "bowline.settings",
        configurationPolicy = ConfigurationPolicy.REQUIRE)
@RoutePaths({"/host/reboot", "/host/poweroff"})
public final class Power implements Routes {
    /** The power action to perform. */
    public enum Action {
        /** Restarts the machine. */
        REBOOT,
        /** Shuts down the machine. */
        POWEROFF
    }

    /**
     * A reboot or shutdown that has been scheduled.
     *
     * @param host the host name
     * @param delaySeconds the delay between the response and the start of the shutdown
     * @param warnings the problems that occurred while the cluster role was being stopped
     */
    public record Scheduled(String host, int delaySeconds, List<String> warnings) {}

    record Confirmation(Optional<String> name) {}

    /** The {@code system.apply} and {@code system.root} settings in {@code bowline.yaml}. */
    public @interface Config {
        boolean apply() default false;

        String root() default "/";
    }

    private static final Logger LOG = LoggerFactory.getLogger(Power.class);

    private static final RefusalType SYSTEM_APPLY_OFF =
            RefusalType.of("system-apply-off", 409, "Bowline is not allowed to manage this host", HostManagement.FIX);
    private static final RefusalType HOST_NOT_CONFIRMED = RefusalType.of(
            "host-not-confirmed",
            400,
            "The name does not match this host",
            "Check that you are connected to the right host, then enter its name to confirm.");
    private static final RefusalType POWER_FAILED = RefusalType.of(
            "power-failed",
            409,
            "The machine cannot be rebooted or shut down",
            "This action requires systemd and an agent that runs as root. " + HostManagement.FIX);

    /** Resolved against {@code system.root} rather than the PATH, so that tests cannot run the real program. */
    private static final String SYSTEMD_RUN = "/usr/bin/systemd-run";

    private static final int DELAY = 5; // seconds

    private final boolean allowed;
    private final Path program;
    private final Host host;
    private final Group group;
    private final Clusters clusters;
    private final Audit audit;

    @Activate
    public Power(
            Config config,
            @Reference Host host,
            @Reference Group group,
            @Reference Clusters clusters,
            @Reference Audit audit) {
        allowed = config.apply();
        program = Path.of(config.root(), SYSTEMD_RUN);
        this.host = host;
        this.group = group;
        this.clusters = clusters;
        this.audit = audit;
    }

    /** Returns the consequences of a reboot or shutdown, without performing it. */
    public Plan plan(Action action) {
        String name = host.facts().name();
        boolean reboots = action == Action.REBOOT;
        Plan.Builder plan = Plan.titled((reboots ? "Reboot " : "Shut down ") + name)
                .change(
                        name,
                        "stops its cluster workloads, and " + (reboots ? "reboots " : "powers off ") + DELAY
                                + " seconds later")
                .phrase(name);
        for (String warning : warnings(group.view())) {
            plan.warning(warning).basedOn(warning); // losing the quorum needs a new confirmation
        }
        refused().ifPresent(plan::refuse);
        return plan.build();
    }

    /** Returns why this machine cannot be rebooted or shut down, or empty if it can be attempted. */
    Optional<Reason> refused() {
        String name = host.facts().name();
        if (!allowed) {
            return Optional.of(new Reason(SYSTEM_APPLY_OFF, "system.apply is off on " + name));
        }
        return Files.exists(program, LinkOption.NOFOLLOW_LINKS)
                ? Optional.empty()
                : Optional.of(new Reason(POWER_FAILED, program + " does not exist on " + name));
    }

    static List<String> warnings(GroupView view) {
        int voters = view.voters().size();
        int remaining = voters - view.silent().size() - 1;
        if (view.hasSingleMember() || !view.voter() || remaining > voters / 2) {
            return List.of();
        }
        String cause =
                voters == 1 ? "This host is the only leader." : "The control plane has no quorum without this host.";
        return List.of(cause + " The site cannot accept changes while this host is down.");
    }

    /**
     * Stops this host's cluster role, and schedules the action to run a few seconds later, which leaves time to write
     * the audit record and send a response. Blocks until the role has stopped and systemd has accepted the timer.
     *
     * @param name the name of this host, as confirmation
     * @throws RefusedException {@code SYSTEM_APPLY_OFF}, {@code PLAN_CHANGED}, {@code HOST_NOT_CONFIRMED} or
     *     {@code POWER_FAILED}
     */
    public Scheduled schedule(Action action, String name, Approval approval, Actor actor) throws IOException {
        String verb = action.name().toLowerCase(Locale.ROOT);
        return audit.call(
                actor,
                "host." + verb,
                "",
                () -> stopAndStartTimer(plan(action), approval, verb, name),
                scheduled -> scheduled.host() + " will go down in " + DELAY + " s");
    }

    private Scheduled stopAndStartTimer(Plan plan, Approval approval, String verb, String name) throws IOException {
        approval.check(plan);
        if (!plan.phrase().equals(name)) {
            throw new RefusedException(HOST_NOT_CONFIRMED, "This host is " + plan.phrase());
        }
        try {
            Optional<String> problem = stopRole();
            startTimer(verb);
            return new Scheduled(name, DELAY, problem.stream().toList());
        } catch (IOException e) {
            clusters.resumeRole();
            throw e;
        }
    }

    /**
     * Stops this host's cluster role, and returns the problem if that fails. A failure must not prevent the shutdown,
     * because a stuck workload is a common reason to reboot.
     */
    Optional<String> stopRole() throws InterruptedIOException {
        try {
            clusters.suspendRole();
            return Optional.empty();
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            LOG.warn("The cluster role did not stop gracefully; continuing with the shutdown", e);
            return Optional.of("The cluster role did not stop gracefully: " + e.getMessage());
        }
    }

    /** Schedules the power-off as the last step of a {@link SiteShutdown}, which has already stopped the role. */
    void powerOffWithSite(Actor actor) throws IOException {
        audit.run(actor, "host.poweroff", "", "The whole site is shutting down", () -> {
            RefusedException.throwIf(refused());
            startTimer("poweroff");
        });
    }

    /** Schedules the reboot for a {@link RollingReboots rolling reboot}, which has already stopped the role. */
    void rebootInTurn(Actor actor) throws IOException {
        audit.run(actor, "host.reboot", "", "A leader is rebooting this host", () -> {
            RefusedException.throwIf(refused());
            startTimer("reboot");
        });
    }

    /** Starts this host's cluster role again, because the reboot will not happen. */
    void resumeRole() {
        clusters.resumeRole();
    }

    /**
     * Returns a value that changes with each boot of this machine, but not with a restart of the agent. A container
     * shares the kernel's boot id, so the start time of the first process is included.
     */
    static String currentBoot() throws IOException {
        return ProcessTable.bootId() + "/"
                + ProcessTable.row(1).map(ProcessTable.Row::started).orElse(0L);
    }

    private void startTimer(String verb) throws RefusedException {
        try {
            String accuracy = "--timer-property=AccuracySec=1s"; // the default accuracy is one minute
            List<String> line = List.of(
                    program.toString(), "--no-ask-password", "--on-active=" + DELAY, accuracy, "systemctl", verb);
            SystemProgram.run(SYSTEMD_RUN, line, code -> false);
        } catch (IOException e) {
            throw new RefusedException(POWER_FAILED, String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public List<Route> routes() {
        return List.of(
                route("/host/reboot", Action.REBOOT, "Reboots"),
                route("/host/poweroff", Action.POWEROFF, "Shuts down"));
    }

    private Route route(String path, Action action, String verb) {
        String summary =
                verb + " this machine after stopping its cluster role. The request must contain the host name. Requires"
                        + " either 'bowline manage-host', or root with system.apply enabled.";
        return Route.of("POST", path, Role.ADMIN, exchange -> schedule(exchange, action))
                .describedAs(summary)
                .withBody(Confirmation.class)
                .withPlan()
                .returns(202, Scheduled.class);
    }

    private void schedule(Exchange exchange, Action action) throws IOException {
        if (exchange.dryRun()) {
            exchange.respond(plan(action));
            return;
        }
        String name = exchange.body(Confirmation.class).name().orElse("");
        exchange.respond(202, schedule(action, name, exchange.approval(), exchange.actor()));
    }
}
