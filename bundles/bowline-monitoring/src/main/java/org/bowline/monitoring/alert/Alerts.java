package org.bowline.monitoring.alert;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.Host;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.peers.Presence;
import org.bowline.api.settings.Settings;
import org.bowline.api.update.Updates;
import org.bowline.base.connection.ConnectionDeadlines;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.monitoring.health.SiteProblems;
import org.bowline.spi.rest.ItemList;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends alerts to the receivers configured in {@code bowline.alerts}. Thread-safe. Owns the {@code bowline-alerts}
 * thread, which checks for problems once a second while a receiver is configured. Otherwise, the thread wakes only when
 * the group changes.
 */
@Component(
        service = {Alerts.class, Routes.class},
        immediate = true,
        configurationPid = "bowline.settings",
        configurationPolicy = ConfigurationPolicy.REQUIRE)
@RoutePaths("/alerts/test")
public final class Alerts implements Routes {
    /**
     * The result of sending a message to a receiver.
     *
     * @param receiver {@code webhook} or {@code command}
     * @param problem a human-readable reason for the failure; empty on success
     */
    public record Delivery(String receiver, boolean delivered, String problem) {}

    /** The configuration from {@code bowline.yaml}. */
    public @interface Config {
        /** The value of {@code system.apply}. */
        boolean apply() default false;
    }

    private static final RefusalType NO_ALERT_RECEIVER = RefusalType.of(
            "no-alert-receiver",
            409,
            "No alert receiver is configured",
            "Set a webhook or a command under \"Alerts\" on the Configuration page.");

    private static final Logger LOG = LoggerFactory.getLogger(Alerts.class);
    private static final String PID = AlertsForm.PID;
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration WEBHOOK_LIMIT = Duration.ofSeconds(10);
    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(30);

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Pairing pairing;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Updates updates;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile SiteProblems site;

    private final boolean runsCommands;
    private final Group group;
    private final Settings settings;
    private final Audit audit;
    private final AlertSender sender;
    private final ConnectionDeadlines deadlines = new ConnectionDeadlines("bowline-alerts-deadline");
    private final ReconcileLoop loop = new ReconcileLoop("bowline-alerts", this::round);
    private @Nullable Subscription watch;

    @Activate // the constructor only wires up dependencies
    public Alerts(
            Config config,
            @Reference Host host,
            @Reference Group group,
            @Reference Presence presence,
            @Reference Settings settings,
            @Reference Audit audit) {
        this.runsCommands = config.apply();
        this.group = group;
        this.settings = settings;
        this.audit = audit;
        sender = new AlertSender(group, presence, audit, host.data().resolve("monitoring"), System::nanoTime);
    }

    @Activate
    void start() {
        watch = group.watch(loop::wake);
        loop.start();
    }

    @Deactivate
    void stop() {
        if (watch != null) {
            watch.close();
        }
        loop.close();
        deadlines.close();
    }

    private Duration round() {
        try {
            List<AlertReceiver> receivers = receivers();
            String seconds = value(PID, "delaySeconds");
            Duration delay = Duration.ofSeconds(seconds.matches("[0-9]{1,4}") ? Integer.parseInt(seconds) : 60);
            sender.round(receivers, delay, this::conditions);
            return receivers.isEmpty() ? ReconcileLoop.IDLE : PAUSE;
        } catch (RefusedException e) {
            LOG.debug("The form {} is not registered yet", PID, e);
            return PAUSE;
        }
    }

    private AlertConditions conditions() {
        return AlertConditions.ofLeader(
                Optional.ofNullable(pairing).map(Pairing::hosts),
                Optional.ofNullable(updates).map(Updates::view),
                Optional.ofNullable(site).flatMap(SiteProblems::current));
    }

    private List<AlertReceiver> receivers() throws RefusedException {
        List<AlertReceiver> receivers = new ArrayList<>();
        String url = value(PID, "webhook");
        if (!url.isEmpty()) {
            String authorities = value("bowline.certificates", "pem");
            receivers.add(new WebhookReceiver(url, value(PID, "token"), authorities, WEBHOOK_LIMIT));
        }
        String program = value(PID, "command");
        if (!program.isEmpty()) {
            receivers.add(new CommandReceiver(program, runsCommands, COMMAND_LIMIT, deadlines));
        }
        return receivers;
    }

    private String value(String pid, String field) throws RefusedException {
        return settings.effective(pid).getOrDefault(field, List.of()).stream()
                .findFirst()
                .orElse("");
    }

    /**
     * Sends one test alert from this host to each receiver. Blocks for up to 40 s.
     *
     * @throws RefusedException {@code NO_ALERT_RECEIVER}
     */
    public List<Delivery> test(Actor actor) throws RefusedException {
        GroupView view = group.view();
        List<AlertReceiver> receivers = receivers();
        if (receivers.isEmpty()) {
            throw new RefusedException(
                    NO_ALERT_RECEIVER, "The setting " + PID + " has neither a webhook nor a command");
        }
        Alert test = Alert.firing(
                "test",
                view.self().value(),
                "Test alert sent by " + actor.name(),
                new Reason("", "No action is needed."));
        AlertMessage message = AlertMessage.of(view, List.of(test));
        return receivers.stream()
                .map(receiver -> test(receiver, message, actor))
                .toList();
    }

    private Delivery test(AlertReceiver receiver, AlertMessage message, Actor actor) {
        try {
            receiver.deliver(message);
            audit.record(AuditEvent.done(actor, "alert.test", receiver.name(), "The test alert was delivered"));
            return new Delivery(receiver.name(), true, "");
        } catch (IOException e) {
            audit.record(AuditEvent.failed(actor, "alert.test", receiver.name(), e));
            return new Delivery(receiver.name(), false, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.of(
                        "POST",
                        "/alerts/test",
                        Role.ADMIN,
                        exchange -> exchange.respond(new ItemList<>(test(exchange.actor()))))
                .describedAs("Sends a test alert from this host to all receivers and returns the results.")
                .returnsList(Delivery.class));
    }
}
