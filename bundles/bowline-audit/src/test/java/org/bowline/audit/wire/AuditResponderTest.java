package org.bowline.audit.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.bowline.api.Actor;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.transport.Channel;
import org.bowline.audit.log.AuditLogReader;
import org.bowline.audit.log.ChainLog;
import org.bowline.testkit.Fuzz;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the responder with a peer that sends requests but does not read the responses. */
class AuditResponderTest {
    private static final HostId SLOW = new HostId("b".repeat(26));
    private static final HostId OTHER = new HostId("c".repeat(26));

    @TempDir
    Path data;

    private ChainLog log;
    private AuditResponder responder;

    @BeforeEach
    void log() {
        log = new ChainLog(new HostId("a".repeat(26)), data, new ChainLog.Limits(1 << 20, 2), Instant::now);
        log.repair();
        for (int i = 0; i < 60; i++) { // more than the server buffers
            log.append(AuditEvent.done(Actor.SYSTEM, "host.unlink", "beta", "x".repeat(300)));
        }
    }

    @AfterEach
    void stop() {
        responder.stop();
        log.close();
    }

    private static final class Client implements Channel {
        private final HostId peer;
        private final boolean reads;
        private final CountDownLatch writing = new CountDownLatch(1);
        private final CountDownLatch closed = new CountDownLatch(1);
        private final ByteArrayOutputStream response = new ByteArrayOutputStream();
        private final InputStream request;

        Client(HostId peer, boolean reads) throws IOException {
            this.peer = peer;
            this.reads = reads;
            request = new ByteArrayInputStream(Fuzz.framed("ALL {}".getBytes(StandardCharsets.UTF_8)));
        }

        private void written(byte[] bytes, int from, int length) throws IOException {
            writing.countDown();
            if (reads) {
                response.write(bytes, from, length);
                return;
            }
            try {
                closed.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            throw new IOException("closed");
        }

        @Override
        public HostId peer() {
            return peer;
        }

        @Override
        public byte[] peerKey() {
            return new byte[0];
        }

        @Override
        public String protocol() {
            return AuditResponder.PROTOCOL;
        }

        @Override
        public Endpoint remote() {
            return new Endpoint("tls", "127.0.0.1", 1);
        }

        @Override
        public InputStream input() {
            return request;
        }

        @Override
        public OutputStream output() {
            return new OutputStream() {
                @Override
                public void write(int one) throws IOException {
                    written(new byte[] {(byte) one}, 0, 1);
                }

                @Override
                public void write(byte[] bytes, int from, int length) throws IOException {
                    written(bytes, from, length);
                }
            };
        }

        @Override
        public void readTimeout(Duration timeout) {}

        @Override
        public void close() {
            closed.countDown();
        }
    }

    @Test
    void aPeerThatDoesNotReadIsDisconnected() throws IOException {
        responder = new AuditResponder(new AuditLogReader(log), Duration.ZERO, Duration.ofMillis(50));
        Client slow = new Client(SLOW, false);

        assertThatThrownBy(() -> responder.handle(slow)).hasMessage("closed");
    }

    @Test
    void eachPeerIsLimitedToOneFullReadWithoutBlockingOthers() throws Exception {
        responder = new AuditResponder(new AuditLogReader(log));
        Client slow = new Client(SLOW, false);
        AtomicReference<String> end = new AtomicReference<>("");
        Thread first = new Thread(() -> {
            try {
                responder.handle(slow);
            } catch (IOException e) {
                end.set(String.valueOf(e.getMessage()));
            }
        });
        first.setDaemon(true);
        first.start();
        slow.writing.await();

        Client second = new Client(SLOW, true);
        responder.handle(second);
        Client other = new Client(OTHER, true);
        responder.handle(other);

        assertThat(second.response.toString(StandardCharsets.UTF_8)).contains("too many requests");
        assertThat(other.response.toString(StandardCharsets.UTF_8)).contains("\"more\":false");
        slow.close();
        await().until(() -> "closed".equals(end.get()));
    }
}
