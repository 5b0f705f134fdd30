package org.bowline.content.wire;

import org.bowline.api.content.ContentTraffic;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Exposes the client's and the server's traffic counters as one service. */
@Component
public final class TrafficCounters implements ContentTraffic {
    private final TransferRateLimit incoming;
    private final ContentServer outgoing;

    @Activate
    public TrafficCounters(@Reference TransferRateLimit incoming, @Reference ContentServer outgoing) {
        this.incoming = incoming;
        this.outgoing = outgoing;
    }

    @Override
    public long received() {
        return incoming.taken();
    }

    @Override
    public long sent() {
        return outgoing.sent();
    }
}
