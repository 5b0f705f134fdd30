package org.bowline.group;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Dictionary;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.bowline.api.Reason;
import org.bowline.api.StartupProblem;
import org.bowline.api.group.Group;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.Identity;
import org.bowline.api.identity.Trust;
import org.bowline.api.peers.HealthCheck;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Transport;
import org.bowline.base.thread.NamedThreads;
import org.osgi.annotation.bundle.Capability;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the group, and registers its service and protocol handlers once the state is readable. Opening blocks on disk
 * I/O and consensus, so it runs on a dedicated thread, {@code bowline-group-open}, instead of the Declarative Services
 * thread.
 */
@Component(
        service = {},
        configurationPid = "bowline.group")
@Designate(ocd = GroupStarter.Config.class)
@Capability(namespace = "osgi.service", attribute = "objectClass:List<String>=org.bowline.api.group.Group")
public final class GroupStarter {
    /** The Raft timeout configuration. */
    @ObjectClassDefinition(name = "Bowline group")
    public @interface Config {
        @AttributeDefinition(
                name = "Election timeout (ms)",
                description = "Voters elect a new leader if no heartbeat arrives within 1-2 times this interval."
                        + " On slow networks or hosts, set the same higher value on all control-plane nodes.",
                min = "200")
        long election_timeout_ms() default 800;
    }

    private static final Logger LOG = LoggerFactory.getLogger(GroupStarter.class);
    private static final Duration REMOVAL_GRACE = Duration.ofMillis(1500);
    private static final int RECHECK = 20; // ms
    private static final int TRANSPORT_TIMEOUT = 5000; // ms
    private static final long INITIAL_BACKOFF = 1000; // ms
    private static final long MAX_BACKOFF = 30_000; // ms

    private final BundleContext context;
    private final Path directory;
    private final ReplicatedGroup group;
    private final Thread thread = new NamedThreads("bowline-group-open", 0).newThread(this::open);
    private final List<ServiceRegistration<?>> registrations = new ArrayList<>(); // guarded by this
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile Optional<Reason> openFailure = Optional.empty(); // written only by the opening thread
    private volatile boolean opened;

    @Activate // only wires up dependencies
    public GroupStarter(
            BundleContext context,
            @Reference Peers peers,
            @Reference Trust trust,
            @Reference Identity identity,
            @Reference Host host,
            @Reference Presence presence,
            Config config) {
        this.context = context;
        this.directory = host.data().resolve("group");
        Duration election = Duration.ofMillis(config.election_timeout_ms());
        var timeouts = new GroupTimeouts(election, Group.LEADER_LOST_TIMEOUT, REMOVAL_GRACE);
        this.group = new ReplicatedGroup(peers, trust, identity, host, presence, timeouts, step -> {});
    }

    @Activate
    void start() {
        Supplier<String> problem = () -> openFailure.map(GroupStarter::text).orElse("");
        registrations.add(context.registerService(Supplier.class, problem, properties(true)));
        HealthCheck health = new GroupHealth(() -> opened ? group.problem() : openFailure);
        registrations.add(context.registerService(HealthCheck.class, health, null));
        thread.start();
    }

    /**
     * Returns the service properties. The agent is reported as neither started nor ready while a module is still
     * starting.
     */
    private static Dictionary<String, Object> properties(boolean starting) {
        return new Hashtable<>(
                Map.of(StartupProblem.MODULE_PROPERTY, "group", StartupProblem.STARTING_PROPERTY, starting));
    }

    private void open() {
        try {
            awaitTransport();
            for (long pause = INITIAL_BACKOFF; !tryOpen(); pause = Math.min(pause * 2, MAX_BACKOFF)) {
                if (stopped.await(pause, TimeUnit.MILLISECONDS)) {
                    return;
                }
            }
            openFailure = Optional.empty();
            opened = true;
            registerServices();
        } catch (InterruptedException e) {
            LOG.debug("The agent stopped before the group was opened", e);
        }
    }

    /** Waits for a transport, which may start after this module, because a voter must contact its peers at startup. */
    private void awaitTransport() throws InterruptedException {
        int waited = 0;
        while (waited < TRANSPORT_TIMEOUT && context.getServiceReference(Transport.class) == null) {
            if (stopped.await(RECHECK, TimeUnit.MILLISECONDS)) {
                return;
            }
            waited += RECHECK;
        }
    }

    private boolean tryOpen() {
        try {
            group.open();
            return true;
        } catch (IOException | RuntimeException | Error e) { // for example, if thread creation fails
            Reason complaint = GroupHealth.cannotOpen(e, directory);
            if (!openFailure.equals(Optional.of(complaint))) {
                openFailure = Optional.of(complaint);
                LOG.error("{}", text(complaint), e);
            }
            return false;
        }
    }

    /**
     * Formats the problem as a message. The fix is omitted if the reason already mentions chown, or if the disk is full
     * (in which case the installer adds its own advice).
     */
    private static String text(Reason complaint) {
        String reason = complaint.detail();
        return reason.contains("No space left") || reason.contains("chown") ? reason : reason + ". " + complaint.fix();
    }

    private synchronized void registerServices() {
        if (stopped.getCount() == 0) {
            return;
        }
        for (ProtocolHandler handler : group.handlers()) {
            registrations.add(context.registerService(ProtocolHandler.class, handler, null));
        }
        registrations.add(context.registerService(Group.class, group, null)); // starts the modules that need it
        registrations.get(0).setProperties(properties(false));
    }

    @Deactivate
    void stop() throws IOException {
        stopped.countDown();
        NamedThreads.join(thread, Duration.ofSeconds(5));
        synchronized (this) {
            registrations.forEach(ServiceRegistration::unregister);
        }
        group.close();
    }
}
