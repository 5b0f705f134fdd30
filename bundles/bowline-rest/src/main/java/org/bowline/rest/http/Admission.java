package org.bowline.rest.http;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.InputStream;
import org.bowline.api.MemoryBudget;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.base.io.BulkInputStream;
import org.bowline.spi.rest.Route;
import org.jspecify.annotations.Nullable;

/**
 * What one request may use while its handler runs: memory, and a thread that waits for the client. A handler can reach
 * a streamed body only through this class. Not thread-safe.
 */
final class Admission implements AutoCloseable {
    /** Refuses unless this host can change the group's state. */
    interface LeaderCheck {
        void require() throws RefusedException;
    }

    /** Bytes. Streaming parsers read any number of small headers without keeping them. */
    private static final int MAX_UNCHARGED = 64 << 10;

    private final Route route;
    private final Client client;
    private final StreamLimits limits;
    private final LeaderCheck leader;
    private final Subscription bodySlot;
    private final MemoryBudget budget = MemoryBudget.open("The request");

    /**
     * Admits a request without reading from it. The caller closes the result once.
     *
     * @throws RefusedException if too many bodies are being streamed
     */
    Admission(Route route, Client client, StreamLimits limits, LeaderCheck leader) throws RefusedException {
        this.route = route;
        this.client = client;
        this.limits = limits;
        this.leader = leader;
        boolean authorised = client.role().covers(route.role()); // otherwise, the handler never runs
        bodySlot = authorised && route.streamsBody() ? limits.admitBody(client) : () -> {};
    }

    MemoryBudget budget() {
        return budget;
    }

    /** See {@link StreamLimits#admitResponse}. */
    Subscription admitResponse() throws RefusedException {
        return limits.admitResponse(client);
    }

    /** See {@link org.bowline.spi.rest.Exchange#input}. */
    InputStream input(HttpServletRequest request) throws IOException {
        if (!route.streamsBody()) {
            throw new IllegalStateException(route.method() + " " + route.path() + " does not declare a non-JSON body");
        }
        return new AdmittedBody(request);
    }

    @Override
    public void close() {
        budget.close();
        bodySlot.close();
    }

    /** Checks leadership at the first read rather than before the handler, so that the module audits the refusal. */
    private final class AdmittedBody extends BulkInputStream {
        private final HttpServletRequest request;
        private @Nullable InputStream body; // opened late, because opening it sends 100 Continue

        AdmittedBody(HttpServletRequest request) throws IOException {
            this.request = request;
            body = route.anyHost() ? new RequestBody(request) : null;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            if (body == null) {
                leader.require();
                body = new RequestBody(request);
            }
            return body.read(buffer, offset, length);
        }

        @Override
        public byte[] readAllBytes() throws IOException {
            return budget.read(this, Integer.MAX_VALUE);
        }

        @Override
        public byte[] readNBytes(int length) throws IOException {
            return length <= MAX_UNCHARGED ? super.readNBytes(length) : budget.read(this, length);
        }

        @Override
        public int available() throws IOException {
            return body == null ? 0 : body.available();
        }
    }
}
