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
import org.bowline.api.StartupProblem;
import org.bowline.api.group.Group;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.Identity;
import org.bowline.api.identity.Trust;
import org.bowline.api.peers.HealthCheck;
import org.bowline.api.peers.HealthCheck.Complaint;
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
 * Opens the group and offers it, and what it serves to other hosts, once it can be read. Opening waits for disk and
 * consensus, so it happens on a thread of its own, {@code bowline-group-open}, and not on that of Declarative Services.
 */
@Component(
        service = {},
        configurationPid = "bowline.group")
@Designate(ocd = GroupStarter.Config.class)
@Capability(namespace = "osgi.service", attribute = "objectClass:List<String>=org.bowline.api.group.Group")
public final class GroupStarter {
    /** How long voters wait for each other. */
    @ObjectClassDefinition(name = "Bowline group")
    public @interface Config {
        @AttributeDefinition(
                name = "Silence before an election, in ms",
                description = "Voters that hear nothing of their leader for that long, or up to twice as"
                        + " long, elect another. Where links or hosts are slow, set a higher"
                        + " one on all control-plane nodes alike.",
                min = "200")
        long election_timeout_ms() default 800;
    }

    private static final Logger LOG = LoggerFactory.getLogger(GroupStarter.class);
    private static final Duration FAREWELL = Duration.ofMillis(1500);
    private static final int RECHECK = 20; // ms
    private static final int TRANSPORT_LIMIT = 5000; // ms
    private static final long FIRST_PAUSE = 1000; // ms
    private static final long LONGEST_PAUSE = 30_000; // ms

    private final BundleContext context;
    private final Path folder;
    private final ReplicatedGroup group;
    private final Thread thread = new NamedThreads("bowline-group-open", 0).newThread(this::open);
    private final List<ServiceRegistration<?>> offered = new ArrayList<>(); // guarded by this
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile Optional<Complaint> trouble = Optional.empty(); // written by the thread alone
    private volatile boolean opened;

    @Activate // wiring only
    public GroupStarter(
            BundleContext context,
            @Reference Peers peers,
            @Reference Trust trust,
            @Reference Identity identity,
            @Reference Host host,
            @Reference Presence presence,
            Config config) {
        this.context = context;
        this.folder = host.data().resolve("group");
        Duration election = Duration.ofMillis(config.election_timeout_ms());
        var timeouts = new GroupTimeouts(election, Group.LOST, FAREWELL);
        this.group = new ReplicatedGroup(peers, trust, identity, host, presence, timeouts, step -> {});
    }

    @Activate
    void start() {
        Supplier<String> problem = () -> trouble.map(GroupStarter::text).orElse("");
        offered.add(context.registerService(Supplier.class, problem, properties(true)));
        HealthCheck health = new GroupHealth(() -> opened ? group.complaint() : trouble);
        offered.add(context.registerService(HealthCheck.class, health, null));
        thread.start();
    }

    /** The installer does not say that the agent has started while a module is still starting. */
    private static Dictionary<String, Object> properties(boolean starting) {
        return new Hashtable<>(Map.of(StartupProblem.OF_MODULE, "group", "bowline.starting", starting));
    }

    private void open() {
        try {
            awaitTransport();
            for (long pause = FIRST_PAUSE; !opens(); pause = Math.min(pause * 2, LONGEST_PAUSE)) {
                if (stopped.await(pause, TimeUnit.MILLISECONDS)) {
                    return;
                }
            }
            trouble = Optional.empty();
            opened = true;
            offer();
        } catch (InterruptedException e) {
            LOG.debug("The agent ends before the group is open", e);
        }
    }

    /** A voter asks others before it decides anything, and transports may start after this module. */
    private void awaitTransport() throws InterruptedException {
        int waited = 0;
        while (waited < TRANSPORT_LIMIT && context.getServiceReference(Transport.class) == null) {
            if (stopped.await(RECHECK, TimeUnit.MILLISECONDS)) {
                return;
            }
            waited += RECHECK;
        }
    }

    private boolean opens() {
        try {
            group.open();
            return true;
        } catch (IOException | RuntimeException | Error e) { // or no thread can be made
            Complaint complaint = GroupHealth.cannotOpen(e, folder);
            if (!trouble.equals(Optional.of(complaint))) {
                trouble = Optional.of(complaint);
                LOG.error("{}", text(complaint), e);
            }
            return false;
        }
    }

    /** The installer adds the fix for a full disk, and a reason that names chown has its fix already. */
    private static String text(Complaint complaint) {
        String reason = complaint.reason();
        return reason.contains("No space left") || reason.contains("chown") ? reason : reason + ". " + complaint.fix();
    }

    private synchronized void offer() {
        if (stopped.getCount() == 0) {
            return;
        }
        for (ProtocolHandler handler : group.handlers()) {
            offered.add(context.registerService(ProtocolHandler.class, handler, null));
        }
        offered.add(context.registerService(Group.class, group, null)); // starts the modules that need it
        offered.get(0).setProperties(properties(false));
    }

    @Deactivate
    void stop() throws IOException {
        stopped.countDown();
        NamedThreads.join(thread, Duration.ofSeconds(5));
        synchronized (this) {
            offered.forEach(ServiceRegistration::unregister);
        }
        group.close();
    }
}
