package org.bowline.power;

import java.io.IOException;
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
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.Host;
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

/**
 * Reboots or powers off this machine, where {@code system.apply} allows it. It uses a transient systemd timer, so a
 * refusal is known at once, and the machine goes down only after the response. Thread-safe.
 */
@Component(
        service = {Power.class, Routes.class},
        configurationPid = "bowline.settings",
        configurationPolicy = ConfigurationPolicy.REQUIRE)
@RoutePaths({"/host/reboot", "/host/poweroff"})
public final class Power implements Routes {
    /** What the machine is asked to do. */
    public enum Action {
        /** It starts again. */
        REBOOT,
        /** It stays off. */
        POWEROFF
    }

    /**
     * What it means that this host goes down.
     *
     * @param host its name
     * @param delaySeconds from the answer until it begins to go down
     * @param warnings what its group cannot do meanwhile, a sentence each
     * @param refused why it cannot be done; empty if it can be tried
     */
    public record Plan(String host, int delaySeconds, List<String> warnings, Optional<Reason> refused) {}

    record Confirmation(Optional<String> name) {}

    /** {@code system.apply} and {@code system.root} of {@code bowline.yaml}. */
    public @interface Config {
        boolean apply() default false;

        String root() default "/";
    }

    private static final RefusalType SYSTEM_APPLY_OFF = RefusalType.of(
            "system-apply-off",
            409,
            "Bowline may not change this operating system",
            "Set system.apply: true in etc/bowline.yaml and restart the agent as root.");
    private static final RefusalType HOST_NOT_CONFIRMED = RefusalType.of(
            "host-not-confirmed",
            400,
            "The name is not that of this host",
            "If you mean this host, confirm with its name.");
    private static final RefusalType POWER_FAILED = RefusalType.of(
            "power-failed",
            409,
            "The machine cannot be rebooted or shut down",
            "It needs systemd, and an agent that runs as root: see What needs root in docs/operating.md.");

    /** Below {@code system.root}, never from the PATH: a test with another root cannot reach the real program. */
    private static final String SYSTEMD_RUN = "/usr/bin/systemd-run";

    private static final int DELAY = 5; // seconds

    private final boolean allowed;
    private final Path program;
    private final Host host;
    private final Group group;
    private final Audit audit;

    @Activate
    public Power(Config config, @Reference Host host, @Reference Group group, @Reference Audit audit) {
        allowed = config.apply();
        program = Path.of(config.root(), SYSTEMD_RUN);
        this.host = host;
        this.group = group;
        this.audit = audit;
    }

    /** What to know before the machine goes down. */
    public Plan plan() {
        String name = host.facts().name();
        return new Plan(name, DELAY, warnings(group.view()), refused(name));
    }

    private Optional<Reason> refused(String name) {
        if (!allowed) {
            return Optional.of(new Reason(SYSTEM_APPLY_OFF, "system.apply is off on " + name));
        }
        return Files.exists(program, LinkOption.NOFOLLOW_LINKS)
                ? Optional.empty()
                : Optional.of(new Reason(POWER_FAILED, name + " has no " + program));
    }

    static List<String> warnings(GroupView view) {
        int voters = view.voters().size();
        int left = voters - view.silent().size() - 1;
        if (view.alone() || !view.voter() || left > voters / 2) {
            return List.of();
        }
        String cause = voters == 1
                ? "This host is the only leader."
                : "Without this host the control-plane nodes have no majority.";
        return List.of(cause + " Nothing in the group can be changed while it is down.");
    }

    /**
     * Has the operating system do it in a few seconds, so that the audit line is on the disk and the caller can answer
     * first. Waits until the operating system has accepted it.
     *
     * @param name the name of this host, as proof that the caller means this one
     * @return the plan that is carried out
     * @throws RefusedException {@code SYSTEM_APPLY_OFF}, {@code HOST_NOT_CONFIRMED}, {@code POWER_FAILED}
     */
    public Plan schedule(Action action, String name, Actor actor) throws IOException {
        String verb = action.name().toLowerCase(Locale.ROOT);
        return audit.during(
                actor,
                "host." + verb,
                "",
                () -> startTimer(verb, name),
                plan -> plan.host() + " goes down in " + DELAY + " s");
    }

    private Plan startTimer(String verb, String name) throws RefusedException {
        Plan plan = plan();
        RefusedException.throwIf(plan.refused());
        if (!plan.host().equals(name)) {
            throw new RefusedException(HOST_NOT_CONFIRMED, "This host is " + plan.host());
        }
        try {
            String accuracy = "--timer-property=AccuracySec=1s"; // else up to a minute later
            List<String> line = List.of(
                    program.toString(), "--no-ask-password", "--on-active=" + DELAY, accuracy, "systemctl", verb);
            SystemProgram.run(SYSTEMD_RUN, line, code -> false);
        } catch (IOException e) {
            throw new RefusedException(POWER_FAILED, String.valueOf(e.getMessage()), e);
        }
        return plan;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                route("/host/reboot", Action.REBOOT, "Reboots"),
                route("/host/poweroff", Action.POWEROFF, "Shuts down"));
    }

    private Route route(String path, Action action, String verb) {
        String summary = verb + " this machine after a few seconds. Requires system.apply, root, and the host's name.";
        return Route.of("POST", path, Role.ADMIN, exchange -> schedule(exchange, action))
                .describedAs(summary)
                .withBody(Confirmation.class)
                .withDryRun(Plan.class)
                .returns(202, Plan.class);
    }

    private void schedule(Exchange exchange, Action action) throws IOException {
        if (exchange.dryRun()) {
            exchange.respond(plan());
            return;
        }
        String name = exchange.body(Confirmation.class).name().orElse("");
        exchange.respond(202, schedule(action, name, exchange.actor()));
    }
}
