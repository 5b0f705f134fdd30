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
 * Makes this host list that address first over which it is connected with others: they reach it there, and a cluster
 * uses it. When the machine loses that address, TCP notices only after minutes that connections over it are dead: so
 * all are closed, and dialled again.
 */
@Component(service = {})
public final class OwnAddressSelector {
    private static final Logger LOG = LoggerFactory.getLogger(OwnAddressSelector.class);
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Duration IDLE_PAUSE = Duration.ofSeconds(10);

    private final Host self;
    private final ChannelRegistry registry;
    private final IdleDetector activity = new IdleDetector(Duration.ofMinutes(1), System::nanoTime);
    private long reviewedAt; // nanoTime; used by the rounds alone
    private String first = ""; // of this host's addresses at the last round; used by the rounds alone
    private Set<String> peers = Set.of(); // their addresses at the last round; used by the rounds alone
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
        if (!now.equals(peers)) { // as when a lost address has let the connections time out
            peers = now;
            activity.touch();
        }
        if (!activity.isIdle() || System.nanoTime() - reviewedAt >= IDLE_PAUSE.toNanos()) {
            review();
        }
        registry.later(this::round, PAUSE);
    }

    /** Asks the kernel for the machine's addresses, which is too costly for each round of an idle host. */
    private void review() {
        reviewedAt = System.nanoTime();
        closeIfMoved();
        try {
            self.talksWith(peers);
        } catch (IOException | RuntimeException e) {
            LOG.debug("Which address comes first cannot be kept now", e);
        }
    }

    private void closeIfMoved() {
        List<String> now = self.facts().addresses();
        if (!first.isEmpty() && !now.contains(first)) {
            LOG.info("This host is no longer at {}; its connections are made anew", first);
            registry.closeAll(channel -> true);
        }
        first = now.isEmpty() ? "" : now.get(0);
    }

    @Deactivate
    void stop() {
        stopped = true;
    }
}
