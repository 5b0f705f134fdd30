package org.bowline.time;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.transport.Channel;
import org.bowline.base.rpc.Rpc;
import org.bowline.time.HostClock.Reading;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The read-only {@code time/1} protocol, which returns a {@link Reading} of a host's clock. */
record TimeProtocol(Peers peers, HostClock clock) {
    static final String NAME = "time/1";

    /** The error of a sample is at most half of its round trip. */
    static final long MAX_ROUND_TRIP = 1000; // ms

    private static final Logger LOG = LoggerFactory.getLogger(TimeProtocol.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_RESPONSE = 4 << 10; // bytes

    private enum Operation {
        READ
    }

    void serve(Channel channel) throws IOException {
        Rpc.serve(channel, (client, request) -> switch (request.operation(Operation.class)) {
            case READ -> clock.read();
        });
    }

    /** Reads another host's clock. Returns empty if the host does not respond, or responds too slowly. */
    Optional<Sample> measure(HostId host) {
        Rpc rpc = new Rpc(peers, NAME, TIMEOUT, MAX_RESPONSE);
        Rpc.Request request = Rpc.Request.of(Operation.READ, "");
        try (Channel channel = rpc.connect(host)) {
            long sent = System.nanoTime();
            Reading reading = rpc.call(channel, request, Reading.class);
            long now = clock.millis();
            long roundTrip = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sent);
            if (roundTrip > MAX_ROUND_TRIP) {
                throw new IOException("the round trip took " + roundTrip + " ms");
            }
            return Optional.of(new Sample(host, reading.time() + roundTrip / 2 - now, reading.ntp(), reading.lost()));
        } catch (IOException e) {
            LOG.debug("Cannot read the clock of {}: {}", host, e.toString());
            return Optional.empty();
        }
    }
}
