package org.bowline.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.bowline.api.Reason;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.base.rpc.Rpc;
import org.bowline.testkit.Fuzz;
import org.bowline.testkit.ScriptedChannel;
import org.junit.jupiter.api.Test;

/** Tests {@link Rpc}. The test is in this module because bowline-base cannot depend on the test kit. */
class RpcTest {
    private static final HostId HOST = new HostId("a".repeat(HostId.LENGTH));
    private static final RefusalType NO_TEA = RefusalType.of("no-tea", 418, "There is no tea", "Buy some.");
    private static final Duration AMPLE = Duration.ofMinutes(1);

    private final List<Integer> itemSizes = new ArrayList<>();

    private enum Operation {
        ECHO,
        REFUSE,
        FAIL,
        STREAM
    }

    private static Object handle(HostId client, Rpc.Request request, Rpc.ItemSink items) throws IOException {
        String text = request.argument(String.class);
        return switch (request.operation(Operation.class)) {
            case ECHO -> text;
            case REFUSE -> throw new RefusedException(NO_TEA, text);
            case FAIL -> throw new IOException(text);
            case STREAM -> {
                items.accept(new byte[3]);
                items.accept(new byte[0]);
                yield text;
            }
        };
    }

    private static byte[] frame(String text) {
        return Fuzz.framed(text.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] serve(byte[] request) throws IOException {
        ByteArrayOutputStream response = new ByteArrayOutputStream();
        Rpc.serveStream(new ScriptedChannel(new ByteArrayInputStream(request), response), RpcTest::handle);
        return response.toByteArray();
    }

    private static byte[] responseTo(String operation) throws IOException {
        return serve(frame(operation + " \"hello\""));
    }

    private static Rpc receiving(byte[] response) {
        return new Rpc(ScriptedChannel.peers(response), "test/1");
    }

    private static String call(Rpc rpc) throws IOException {
        return rpc.call(HOST, Operation.ECHO, "", String.class);
    }

    private String stream(byte[] response, Duration total) throws IOException {
        return receiving(response).stream(
                HOST, Rpc.Request.of(Operation.STREAM, ""), total, item -> itemSizes.add(item.length), String.class);
    }

    @Test
    void aRefusalKeepsItsCodeStatusAndFix() {
        assertThatThrownBy(() -> call(receiving(responseTo("REFUSE"))))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.reason()).isEqualTo(new Reason(NO_TEA, "hello")));
    }

    @Test
    void failuresAndUnknownOperationsAreNotRefusals() {
        assertThatThrownBy(() -> call(receiving(responseTo("FAIL"))))
                .isExactlyInstanceOf(IOException.class)
                .hasMessage("hello");
        assertThatThrownBy(() -> call(receiving(responseTo("NEWER"))))
                .isExactlyInstanceOf(IOException.class)
                .hasMessageContaining("NEWER");
    }

    @Test
    void aHostileRefusalIsShortenedAndLosesItsControlCharacters() {
        String text = "\\u001b" + "x".repeat(5000);
        byte[] response =
                frame("F{\"code\":\"x\",\"status\":409,\"title\":\"%1$s\",\"detail\":\"%1$s\",\"fix\":\"%1$s\"}"
                        .formatted(text));

        assertThatThrownBy(() -> call(receiving(response)))
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        e -> assertThat(e.reason().toString())
                                .hasSizeLessThan(2000)
                                .doesNotContain("\u001b"));
    }

    @Test
    void messagesOverTheLimitsAreRejected() throws IOException {
        Rpc rpc = receiving(responseTo("ECHO"));

        assertThat(call(new Rpc(rpc.peers(), rpc.protocol(), rpc.timeout(), 7))).isEqualTo("hello");
        assertThatIOException().isThrownBy(() -> call(new Rpc(rpc.peers(), rpc.protocol(), rpc.timeout(), 6)));
        assertThatIOException().isThrownBy(() -> serve(frame("ECHO " + " ".repeat(256 << 10))));
    }

    @Test
    void itemsArriveInOrderAndOnlyIfRequested() throws IOException {
        assertThat(stream(responseTo("STREAM"), AMPLE)).isEqualTo("hello");
        assertThat(itemSizes).containsExactly(3, 0);
        assertThatIOException().isThrownBy(() -> call(receiving(responseTo("STREAM"))));
    }

    @Test
    void aStreamWithoutAResultFails() {
        assertThatIOException().isThrownBy(() -> stream(frame("Iabc"), AMPLE));
    }

    @Test
    void aStreamFailsAtItsDeadlineEvenIfItemsAreAvailable() {
        assertThatThrownBy(() -> stream(responseTo("STREAM"), Duration.ZERO))
                .isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void survivesFuzzedRequests() {
        Fuzz.feed(request -> serve(request).length, frame("ECHO \"hello\""), frame("REFUSE \"hello\""));
    }

    @Test
    void survivesFuzzedResults() throws IOException {
        Fuzz.feed(response -> stream(response, AMPLE).length(), responseTo("STREAM"));
    }

    @Test
    void survivesFuzzedRefusals() throws IOException {
        byte[] refusal = responseTo("REFUSE");

        Fuzz.feed(
                payload -> {
                    try {
                        return call(receiving(Fuzz.framed(payload))).length();
                    } catch (RefusedException e) {
                        return e.reason(); // shown to users
                    }
                },
                Arrays.copyOfRange(refusal, Integer.BYTES, refusal.length));
    }
}
