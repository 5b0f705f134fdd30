package org.bowline.pairing.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.DeadlineInput;
import org.bowline.pairing.state.LinkRules;
import org.bowline.testkit.TestHost;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the handling of malformed input from untrusted hosts. */
class PairingChannelTest {
    private static PairingChannel receiving(String json) throws IOException {
        byte[] text = json.getBytes(StandardCharsets.UTF_8);
        byte[] frame = ByteBuffer.allocate(4 + text.length)
                .putInt(text.length)
                .put(text)
                .array();
        InputStream in = new ByteArrayInputStream(frame);
        return new PairingChannel(channel(in, new ArrayList<>()));
    }

    /** Returns a channel that reads from the stream and records each read timeout. */
    private static Channel channel(InputStream in, List<Duration> bounds) {
        return (Channel) Proxy.newProxyInstance(
                Channel.class.getClassLoader(), new Class<?>[] {Channel.class}, (self, method, args) -> {
                    if (method.getName().equals("readTimeout")) {
                        bounds.add((Duration) args[0]);
                    }
                    return method.getName().equals("input") ? in : null;
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "{}", "[]", "{\"kind\":\"hello\",\"body\":null,\"mac\":\"\"}"})
    void anInvalidEnvelopeCausesAnIoException(String json) throws IOException {
        PairingChannel stream = receiving(json);

        assertThatThrownBy(stream::receiveFirst).isInstanceOf(IOException.class);
    }

    @Test
    void aNullBodyCausesAnIoException() throws IOException {
        PairingChannel stream = receiving("{\"kind\":\"hello\",\"body\":\"null\",\"mac\":\"\"}");
        PairingMessages.Envelope first = stream.receiveFirst();

        assertThatThrownBy(() -> stream.body(first, PairingMessages.Hello.class))
                .isInstanceOf(IOException.class);
    }

    @Test
    void aSlowSenderCannotExtendTheDeadline() {
        InputStream dribble = new InputStream() {
            @Override
            public int read() {
                long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(1);
                while (System.nanoTime() - until < 0) {
                    Thread.onSpinWait();
                }
                return 0;
            }

            @Override
            public int read(byte[] into, int off, int len) {
                into[off] = (byte) read();
                return 1;
            }
        };
        List<Duration> bounds = new ArrayList<>();
        Duration total = Duration.ofMillis(20);

        assertThatThrownBy(() -> new DeadlineInput(channel(dribble, bounds), total).readAllBytes())
                .isInstanceOf(SocketTimeoutException.class);
        assertThat(bounds)
                .hasSizeLessThanOrEqualTo(20)
                .allMatch(bound -> bound.toMillis() >= 1 && bound.compareTo(total) <= 0);
    }

    @Test
    void theFirstReadIsBoundedToo() throws IOException {
        List<Duration> bounds = new ArrayList<>();

        new DeadlineInput(channel(InputStream.nullInputStream(), bounds), Duration.ofHours(1)).read();

        assertThat(bounds).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u001b[2J", "\ud800", "endless"})
    void hostFactsMustBeShortAndPrintable(String word) {
        HostFacts usual = TestHost.linkable("a", Path.of("unused"), endpoint(1)).facts();
        String version = word.equals("endless") ? "9".repeat(513) : word;
        HostFacts strange = new HostFacts(
                usual.name(),
                version,
                usual.deploymentMode(),
                usual.osId(),
                usual.osVersionId(),
                usual.multiNode(),
                usual.installationMode(),
                usual.endpoints(),
                usual.uiPort(),
                usual.workload());

        assertThat(LinkRules.isValid(usual)).isTrue();
        assertThat(LinkRules.isValid(strange)).isFalse();
    }

    @Test
    void endpointsAreLimitedToWhatFitsInPresence() {
        HostFacts usual = TestHost.linkable("a", Path.of("unused"), endpoint(1)).facts();
        List<Endpoint> many =
                IntStream.range(1, 2000).mapToObj(port -> endpoint(port)).toList();

        HostFacts fits = LinkRules.limitEndpoints(usual.withEndpoints(many));

        assertThat(fits.endpoints()).hasSizeBetween(5, 32).startsWith(endpoint(1), endpoint(2));
        assertThat(LinkRules.limitEndpoints(fits)).isEqualTo(fits);
    }

    private static Endpoint endpoint(int port) {
        return new Endpoint("tls", "192.0.2.1", port);
    }
}
