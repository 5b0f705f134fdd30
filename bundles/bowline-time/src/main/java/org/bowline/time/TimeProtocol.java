package org.bowline.time;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.DeadlineInput;
import org.bowline.api.transport.Frames;
import org.bowline.base.json.Json;
import org.bowline.time.HostClock.Reading;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The read-only {@code time/1} protocol: a one-byte request, and a {@link Reading} in a JSON frame. */
record TimeProtocol(Peers peers, HostClock clock) {
    static final String NAME = "time/1";

    /** The error of a sample is at most half of its round trip. */
    static final long MAX_ROUND_TRIP = 1000; // ms

    private static final Logger LOG = LoggerFactory.getLogger(TimeProtocol.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_RESPONSE = 256; // bytes

    void serve(Channel channel) throws IOException {
        DeadlineInput in = new DeadlineInput(channel, TIMEOUT);
        if (in.read() >= 0) {
            Frames.send(channel, Json.bytes(clock.read()));
            in.read(); // wait until the client has read the response
        }
    }

    /** Reads another host's clock. Returns empty if the host does not respond, or responds too slowly. */
    Optional<Sample> measure(HostId host) {
        try (Channel channel = peers.open(host, NAME)) {
            long sent = System.nanoTime();
            channel.output().write(1);
            channel.output().flush();
            byte[] response = Frames.receive(channel, MAX_RESPONSE, TIMEOUT);
            long now = clock.millis();
            long roundTrip = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sent);
            if (roundTrip > MAX_ROUND_TRIP) {
                throw new IOException("the round trip took " + roundTrip + " ms");
            }
            Reading reading = Json.read(response, Reading.class);
            return Optional.of(new Sample(host, reading.time() + roundTrip / 2 - now, reading.ntp(), reading.lost()));
        } catch (IOException e) {
            LOG.debug("Cannot read the clock of {}: {}", host, e.toString());
            return Optional.empty();
        }
    }
}
