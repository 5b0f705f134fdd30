package org.bowline.base.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import org.bowline.api.DisplayName;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.DeadlineInput;
import org.bowline.api.transport.Frames;
import org.bowline.base.json.Json;
import org.jspecify.annotations.Nullable;

/**
 * A protocol between agents with one JSON request and one JSON response per channel. Thread-safe.
 *
 * @param protocol the protocol name
 */
public record Rpc(Peers peers, String protocol) {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_REQUEST = 64 << 10; // bytes
    private static final int MAX_RESPONSE = 1 << 20; // bytes

    /** A request, which is untrusted on the server. */
    public record Request(String operation, JsonNode argument) {
        public <T> T argument(Class<T> type) throws IOException {
            return Json.read(Json.bytes(argument), type);
        }
    }

    private record Response(
            @Nullable JsonNode result, @Nullable String error) {}

    /** Authorises and executes requests. The message of an exception is sent to the client. */
    public interface Handler {
        Object handle(HostId client, Request request) throws IOException;
    }

    /**
     * Sends a request and waits up to 30 s for the result.
     *
     * @throws IOException if the host is unreachable or its handler fails
     */
    public <T> T call(HostId host, Enum<?> operation, Object argument, Class<T> type) throws IOException {
        try (Channel channel = peers.open(host, protocol)) {
            Frames.send(channel, Json.bytes(new Request(operation.name(), Json.MAPPER.valueToTree(argument))));
            Response response = Json.read(Frames.receive(channel, MAX_RESPONSE, TIMEOUT), Response.class);
            if (response.error() != null) {
                throw new IOException(DisplayName.sanitise(response.error(), 300));
            }
            return Json.read(Json.bytes(response.result()), type);
        }
    }

    /** Serves one channel. */
    public static void serve(Channel channel, Handler handler) throws IOException {
        Request request = Json.read(Frames.receive(channel, MAX_REQUEST, TIMEOUT), Request.class);
        Response response;
        try {
            response = new Response(Json.MAPPER.valueToTree(handler.handle(channel.peer(), request)), null);
        } catch (IOException | IllegalArgumentException e) {
            response = new Response(null, String.valueOf(e.getMessage()));
        }
        Frames.send(channel, Json.bytes(response));
        new DeadlineInput(channel, TIMEOUT).read(); // wait until the client has read the response
    }
}
