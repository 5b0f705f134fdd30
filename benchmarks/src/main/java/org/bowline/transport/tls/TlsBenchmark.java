package org.bowline.transport.tls;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.bowline.api.identity.Identity;
import org.bowline.api.identity.Trust;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.Transport;
import org.bowline.benchmarks.ThroughputBenchmark;
import org.bowline.testkit.TestConfig;
import org.bowline.testkit.transport.TransportFactory;
import org.bowline.testkit.transport.TransportHost;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Benchmarks a single TLS channel on loopback. This class is in the transport's package because a transport can be
 * stopped only from within that package.
 */
public class TlsBenchmark extends ThroughputBenchmark implements TransportFactory {
    private final byte[] received = new byte[CHUNK];
    private TransportHost sender;
    private TransportHost receiver;
    private Channel dialled;
    private Channel accepted;

    @Setup
    public void connect() throws IOException, InterruptedException {
        sender = new TransportHost(this);
        receiver = new TransportHost(this);
        TransportHost.link(sender, receiver);
        dialled = sender.dial(receiver, "content/1");
        accepted = receiver.accepted();
    }

    /** Sends the chunks on a second thread, and receives them on the calling thread. */
    @Benchmark
    public void tls() throws IOException, InterruptedException, ExecutionException {
        FutureTask<Void> sending = new FutureTask<>(() -> {
            for (int at = 0; at < bytes.length; at += CHUNK) {
                dialled.output().write(bytes, at, CHUNK);
            }
            dialled.output().flush();
            return null;
        });
        new Thread(sending, "sender").start();
        for (int at = 0; at < bytes.length; at += CHUNK) {
            if (accepted.input().readNBytes(received, 0, CHUNK) < CHUNK) {
                throw new IOException("The channel was closed after " + at + " bytes");
            }
        }
        sending.get();
    }

    @TearDown
    public void disconnect() throws IOException {
        sender.close();
        receiver.close();
    }

    @Override
    public Transport create(Identity identity, Trust trust, Map<String, Object> config) {
        return new TlsTransport(identity, trust, TestConfig.of(TlsTransport.Config.class, config));
    }

    @Override
    public void stop(Transport transport) {
        ((TlsTransport) transport).stop();
    }
}
