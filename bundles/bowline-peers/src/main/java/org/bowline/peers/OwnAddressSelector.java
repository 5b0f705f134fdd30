package org.bowline.peers;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.bowline.api.identity.Host;
import org.bowline.base.thread.IdleDetector;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Selects this host's primary address, which is used for the cluster and for communication with other members. If the
 * machine loses that address, all channels are closed and reopened, because TCP would take minutes to detect the dead
 * connections.
 */
@Component(service = {})
public final class OwnAddressSelector {
    private static final Logger LOG = LoggerFactory.getLogger(OwnAddressSelector.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(10);

    private final Host self;
    private final ChannelRegistry registry;
    private final IdleDetector activity = new IdleDetector(Duration.ofMinutes(1), System::nanoTime);
    private long reviewedAt; // nanoTime; accessed only by round()
    private String first = ""; // the last primary address; accessed only by round()
    private Set<String> peers = Set.of(); // the last peer addresses; accessed only by round()
    private volatile boolean stopped;

    @Activate // wiring only
    public OwnAddressSelector(@Reference Host self, @Reference ChannelRegistry registry) {
        this.self = self;
        this.registry = registry;
    }

    @Activate
    void round() {
        if (stopped) {
            return;
        }
        Set<String> now = registry.addresses();
        if (!now.equals(peers)) { // for example, connections timed out after an address was lost
            peers = now;
            activity.touch();
        }
        if (!activity.isIdle() || System.nanoTime() - reviewedAt >= IDLE_INTERVAL.toNanos()) {
            review();
        }
        registry.later(this::round, INTERVAL);
    }

    /** Queries the kernel for the machine's addresses, which is too expensive to do in every idle round. */
    private void review() {
        reviewedAt = System.nanoTime();
        closeIfMoved();
        try {
            self.reportPeerAddresses(peers);
        } catch (IOException | RuntimeException e) {
            LOG.debug("Cannot save this host's primary address", e);
        }
    }

    private void closeIfMoved() {
        List<String> now = self.facts().addresses();
        if (!first.isEmpty() && !now.contains(first)) {
            LOG.info("This host no longer has the address {}; reconnecting to all hosts", first);
            registry.closeAll(channel -> true);
        }
        first = now.isEmpty() ? "" : now.get(0);
    }

    @Deactivate
    void stop() {
        stopped = true;
    }
}
